// The timeline is the cluster's totals over the last hour in which the page was open, as rows for charts.

export const SAMPLE_MS = 2000;

const SAMPLES_MAX = 1800;

export class Timeline {
  constructor() {
    this.allocation = []; // Percent of CPUs and memory.
    this.tasks = []; // Running and waiting.
  }

  sample({total, used, running, waiting}) {
    const share = name => total[name] > 0 ? 100 * used[name] / total[name] : 0;
    append(this.allocation, share('cpus'), share('mem'));
    append(this.tasks, running, waiting);
  }
}

function append(rows, ...values) {
  const now = new Date();
  const last = rows[rows.length - 1];
  if (last && now <= last[0]) return;
  if (!last) rows.push([new Date(now - SAMPLE_MS), ...values]); // A line needs two points.
  if (last && now - last[0] > 5 * SAMPLE_MS) rows.push([new Date(now - 1), ...values.map(() => NaN)]);
  rows.push([now, ...values]);
  rows.splice(0, rows.length - SAMPLES_MAX);
}
