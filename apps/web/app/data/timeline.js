// The timeline holds the cluster's totals over the last hour, as rows for charts. They come from the master. If the master
// refuses the request, the timeline shows the totals that the page has collected itself.

export const SAMPLE_MS = 2000;

const KEPT_MS = 3600000;
const GAP_MIN_MS = 30000; // Three samples of the master.

export class Timeline {
  constructor(cluster, namespaces) {
    Object.assign(this, {cluster, namespaces, refused: false});
    this.clear();
  }

  clear() {
    this.allocation = []; // Percent of CPUs and memory.
    this.tasks = []; // Running and waiting.
    this.since = 0;
    this.principal = this.namespaces.principal;
  }

  async poll() {
    if (this.principal !== this.namespaces.principal) Object.assign(this, {refused: false}).clear();
    if (this.refused) return;
    try {
      const {samples} = await this.namespaces.page('timeline', {since: this.since});
      samples.forEach(sample => this.add(sample));
    } catch (error) {
      this.refused = error.status === 403;
    }
  }

  sampleIfRefused() {
    if (!this.refused || !this.cluster.totals) return;
    const {total, used, running, waiting} = this.cluster.totals;
    const share = name => total[name] > 0 ? 100 * used[name] / total[name] : 0;
    this.add({time: Math.floor(Date.now() / 1000), cpus_percent: share('cpus'), mem_percent: share('mem'), running,
      waiting: waiting + this.namespaces.waiting});
  }

  add(sample) {
    if (sample.time <= this.since) return;
    this.since = sample.time;
    append(this.allocation, new Date(1000 * sample.time), sample.cpus_percent, sample.mem_percent);
    append(this.tasks, new Date(1000 * sample.time), sample.running, sample.waiting);
  }
}

function append(rows, now, ...values) {
  const last = rows[rows.length - 1];
  if (!last) rows.push([new Date(now - SAMPLE_MS), ...values]); // A line needs two points.
  if (last && now - last[0] > GAP_MIN_MS) rows.push([new Date(now - 1), ...values.map(() => NaN)]);
  rows.push([now, ...values]);
  while (now - rows[0][0] > KEPT_MS) rows.shift();
}
