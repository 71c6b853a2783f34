// Lines of levels, such as the used CPUs. A line is reduced to the pixels in view before it is drawn.
//
// Each kind of line has a `name`, and these functions of a part of the run:
//   bins(from, to, count)   for each of `count` equal parts [lowest, value, highest], or null for a gap
//   over(from, to)          one value for the whole part
import {numbersOf} from './column.js';

const JOINED = 8;

// Merges each group of JOINED cells into one cell with their lowest, mean and highest value.
function coarser({interval, lows, means, highs}) {
  const length = Math.ceil(means.length / JOINED);
  const column = () => new Float64Array(length);
  const cells = {interval: JOINED * interval, lows: column(), means: column(), highs: column()};
  for (let cell = 0; cell < length; cell++) {
    const end = Math.min(means.length, (cell + 1) * JOINED);
    let lowest = Infinity, highest = 0, sum = 0;
    for (let index = cell * JOINED; index < end; index++) {
      if (lows[index] < lowest) lowest = lows[index];
      if (highs[index] > highest) highest = highs[index];
      sum += means[index];
    }
    cells.lows[cell] = lowest;
    cells.means[cell] = sum / (end - cell * JOINED);
    cells.highs[cell] = highest;
  }
  return cells;
}

export class Level {
  // `values()` returns the mean of each interval, or the highest value if `peak` is true.
  constructor(name, values, {interval, end}, peak = false) {
    Object.assign(this, {name, values, interval, end, peak, layers: []});
  }

  bins(from, to, count) {
    const width = (to - from) / count;
    const cells = this.cellsWithin(width / 2);
    return Array.from({length: count}, (_, bin) => this.reduce(cells, from + bin * width, from + (bin + 1) * width));
  }

  over(from, to) {
    return (this.reduce(this.cellsWithin((to - from) / 2000), from, to) || [])[1];
  }

  // Returns the coarsest cells that are no longer than `time`, so that the cost does not depend on the number of points.
  cellsWithin(time) {
    const {layers, interval} = this;
    if (layers.length === 0) {
      const values = this.values();
      layers.push({interval, lows: values, means: values, highs: values});
    }
    let depth = 0;
    for (; JOINED * layers[depth].interval <= time; depth++) layers[depth + 1] = layers[depth + 1] || coarser(layers[depth]);
    return layers[depth];
  }

  reduce({interval, lows, means, highs}, from, until) {
    const to = Math.min(until, this.end);
    const end = Math.min(means.length, Math.ceil(to / interval - 1e-9));
    let lowest = Infinity, highest = 0, sum = 0, time = 0;
    for (let index = Math.floor(from / interval + 1e-9); index < end; index++) {
      const part = Math.min(to, (index + 1) * interval) - Math.max(from, index * interval);
      if (lows[index] < lowest) lowest = lows[index];
      if (highs[index] > highest) highest = highs[index];
      sum += means[index] * part;
      time += part;
    }
    if (time <= 0) return null;
    return this.peak ? [highest, highest, highest] : [lowest, sum / time, highest];
  }
}

// Returns a Level, or null if the cluster does not have this column.
export const level = (name, column, course, peak) => column ? new Level(name, () => numbersOf(column), course, peak) : null;

// A level that is computed from the allocated and the fragmented part of all GPU cards.
export function cardLevel(name, course, compute) {
  return new Level(name, () => {
    const fragmented = numbersOf(course.fragmented);
    return numbersOf(course.cards).map((allocated, index) => compute(allocated, fragmented[index]));
  }, course);
}
