// Percentiles of the times that tasks waited, by the time of their submission.
import {numbersOf} from './column.js';

const TASKS_PER_BIN = 20;
const BINS_MAX = 150;

export class Waits {
  // `by`: 'frameworks' or 'roles', to keep only the tasks of the line `line`.
  constructor(sample, by, line) {
    Object.assign(this, {sample, by, line, found: null});
  }

  // From the shortest wait to the longest.
  get tasks() {
    if (this.found) return this.found;
    const {sample, by, line} = this;
    const lines = by && numbersOf(sample[by]);
    const kept = column => by ? numbersOf(column).filter((_, index) => lines[index] === line) : numbersOf(column);
    const weights = kept(sample.groups).map(group => sample.weights[group]);
    return this.found = {lengths: kept(sample.lengths), times: kept(sample.times), weights};
  }

  // For each of `count` equal parts, the shortest time that this share of its tasks did not exceed. NaN: no task.
  percentiles(share, from, to, count) {
    const {lengths, times, weights} = this.tasks;
    const binOf = time => time < from || time > to + 1e-6 ? -1 : Math.min(count - 1, Math.floor(count * (time - from) / (to - from)));
    const left = new Float64Array(count);
    const found = new Float64Array(count).fill(NaN);
    for (let task = 0; task < times.length; task++) {
      const bin = binOf(times[task]);
      if (bin >= 0) left[bin] += share * weights[task];
    }
    for (let task = 0; task < times.length; task++) {
      const bin = binOf(times[task]);
      if (bin < 0 || left[bin] < 1e-6) continue;
      left[bin] -= weights[task];
      found[bin] = lengths[task];
    }
    return found;
  }

  // For each of these ascending times, the share of the tasks that waited no longer.
  sharesWithin(limits) {
    const {lengths, weights} = this.tasks;
    const all = weights.reduce((sum, weight) => sum + weight, 0);
    let [task, sum] = [0, 0];
    return limits.map(limit => {
      for (; task < lengths.length && lengths[task] <= limit; task++) sum += weights[task];
      return sum / all;
    });
  }

  // A line as in levels.js. Its steps are wide enough to have several tasks.
  percentile(name, share) {
    const bins = (from, to, count) => {
      const tasks = this.tasks.times.reduce((sum, time) => time >= from && time <= to ? sum + 1 : sum, 0);
      const steps = Math.round(Math.min(BINS_MAX, count, Math.max(40, tasks / TASKS_PER_BIN)));
      const values = this.percentiles(share, from, to, steps);
      return Array.from({length: count}, (_, bin) => values[Math.floor(bin * steps / count)])
        .map(value => Number.isNaN(value) ? null : [value, value, value]);
    };
    return {name, bins, over: (from, to) => this.percentiles(share, from, to, 1)[0]};
  }
}
