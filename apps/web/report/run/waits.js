// Percentiles of the times that tasks waited, by the time of their submission.
import {numbersOf} from './column.js';

const TASKS_PER_STEP = 20;
const STEPS_MIN = 40;
const STEPS_MAX = 150;

export class Waits {
  // `by` is 'frameworks' or 'roles', and keeps only the tasks of the framework or role `line`.
  constructor(sample, by, line) {
    Object.assign(this, {sample, by, line, found: null, view: {}});
  }

  // Returns the tasks, sorted from the shortest wait to the longest.
  get tasks() {
    if (this.found) return this.found;
    const {sample, by, line} = this;
    const [lines, allLengths, allTimes, groups] = [by || 'groups', 'lengths', 'times', 'groups'].map(name => numbersOf(sample[name]));
    const [lengths, times, weights] = [[], [], []];
    for (let task = 0; task < lines.length; task++) {
      if (by && lines[task] !== line) continue;
      lengths.push(allLengths[task]);
      times.push(allTimes[task]);
      weights.push(sample.weights[groups[task]]);
    }
    return this.found = {lengths, times, weights};
  }

  // Groups the visible tasks into steps that are wide enough to hold several tasks. The last entry covers all tasks.
  within(from, to) {
    if (this.view.from === from && this.view.to === to) return this.view;
    const {times, weights} = this.tasks;
    const tasks = new Int32Array(times.length);
    let count = 0;
    for (let task = 0; task < times.length; task++) if (times[task] >= from && times[task] <= to + 1e-6) tasks[count++] = task;
    const steps = Math.round(Math.min(STEPS_MAX, Math.max(STEPS_MIN, count / TASKS_PER_STEP)));
    const [stepOf, sums] = [new Int32Array(count), new Float64Array(steps + 1)];
    for (let index = 0; index < count; index++) {
      stepOf[index] = Math.min(steps - 1, steps * (times[tasks[index]] - from) / (to - from));
      sums[stepOf[index]] += weights[tasks[index]];
      sums[steps] += weights[tasks[index]];
    }
    return this.view = {from, to, tasks, steps, stepOf, sums, percentiles: new Map()};
  }

  // Returns, for each entry of within(), the shortest wait that `share` of its tasks did not exceed, or NaN without tasks.
  percentiles(share, from, to) {
    const {tasks, steps, stepOf, sums, percentiles} = this.within(from, to);
    if (percentiles.has(share)) return percentiles.get(share);
    const {lengths, weights} = this.tasks;
    const left = sums.map(sum => share * sum - 1e-6);
    const found = sums.map(() => NaN);
    for (let index = 0; index < stepOf.length; index++) {
      const task = tasks[index], step = stepOf[index];
      if (left[step] > 0 && (left[step] -= weights[task]) <= 0) found[step] = lengths[task];
      if (left[steps] > 0 && (left[steps] -= weights[task]) <= 0) found[steps] = lengths[task];
    }
    return percentiles.set(share, found).get(share);
  }

  // Returns, for each of the ascending `limits`, the share of tasks that waited no longer than the limit.
  sharesWithin(limits) {
    const {lengths, weights} = this.tasks;
    const all = weights.reduce((sum, weight) => sum + weight, 0);
    let [task, sum] = [0, 0];
    return limits.map(limit => {
      for (; task < lengths.length && lengths[task] <= limit; task++) sum += weights[task];
      return sum / all;
    });
  }

  // Returns a line with the interface that levels.js describes.
  percentile(name, share) {
    const bins = (from, to, count) => {
      const values = this.percentiles(share, from, to);
      return Array.from({length: count}, (_, bin) => values[Math.floor(bin * (values.length - 1) / count)])
        .map(value => Number.isNaN(value) ? null : [value, value, value]);
    };
    return {name, bins, over: (from, to) => this.percentiles(share, from, to).at(-1)};
  }
}
