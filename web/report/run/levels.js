// Lines of levels, such as the used CPUs. A line is reduced to the pixels in view before it is drawn.
//
// Each kind of line has a `name`, and these functions of a part of the run:
//   bins(from, to, count)   for each of `count` equal parts [lowest, value, highest], or null for a gap
//   over(from, to)          one value for the whole part
import {numbersOf} from './column.js';

export class Level {
  // `values()` returns the mean of each interval. `peak`: they are the highest values instead.
  constructor(name, values, {interval, end}, peak = false) {
    Object.assign(this, {name, values, interval, end, peak});
  }

  bins(from, to, count) {
    const values = this.values();
    const width = (to - from) / count;
    return Array.from({length: count}, (_, bin) => this.reduce(values, from + bin * width, from + (bin + 1) * width));
  }

  over(from, to) {
    return (this.reduce(this.values(), from, to) || [])[1];
  }

  reduce(values, from, until) {
    const {interval} = this;
    const to = Math.min(until, this.end);
    const last = Math.min(values.length, Math.ceil(to / interval - 1e-9)) - 1;
    let [lowest, highest, sum, time] = [Infinity, -Infinity, 0, 0];
    for (let index = Math.floor(from / interval + 1e-9); index <= last; index++) {
      const value = values[index];
      if (Number.isNaN(value)) continue;
      const part = Math.min(to, (index + 1) * interval) - Math.max(from, index * interval);
      if (value < lowest) lowest = value;
      if (value > highest) highest = value;
      sum += value * part;
      time += part;
    }
    if (!(time > 0) || from >= to) return null;
    return this.peak ? [highest, highest, highest] : [lowest, sum / time, highest];
  }
}

// Nothing if the cluster does not have this column.
export const level = (name, column, course, peak) => column ? new Level(name, () => numbersOf(column), course, peak) : null;

// A level that is computed from the allocated and the fragmented part of all GPU cards.
export function cardLevel(name, course, compute) {
  let values = null;
  const computed = () => {
    const fragmented = numbersOf(course.fragmented);
    return numbersOf(course.cards).map((allocated, index) => compute(allocated, fragmented[index]));
  };
  return new Level(name, () => values = values || computed(), course);
}
