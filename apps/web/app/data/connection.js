// The connection tracks whether the master answers, and polls for the data that the page shows.
import {page} from './api.js';
import {repeat, sleep, whenVisible} from './repeat.js';

const SILENCE_MAX_MS = 45000;
const RETRY_MAX_MS = 8000;
const PAUSE_MIN_MS = 500;
const PAUSE_MAX_MS = 10000;
const PAUSE_PER_ANSWER_TIME = 10; // Limits the page's load on the master, whatever the size of the cluster.

// Bases the pause between requests on the fastest of the last three answers, as one answer can be slow for unrelated reasons.
class Pace {
  constructor() {
    this.times = [0, 0, 0];
  }

  async measure(work) {
    const begun = performance.now();
    const result = await work();
    this.times = [...this.times.slice(1), performance.now() - begun];
    return result;
  }

  pause() {
    return Math.min(PAUSE_MAX_MS, Math.max(PAUSE_MIN_MS, PAUSE_PER_ANSWER_TIME * Math.min(...this.times)));
  }
}

export class Connection {
  constructor(cluster, namespaces, changed) {
    Object.assign(this, {cluster, namespaces, changed, live: false, problem: '', refusals: new Map()});
  }

  async run() {
    for (let pause = PAUSE_MIN_MS; ; pause = Math.min(2 * pause, RETRY_MAX_MS)) {
      const stop = new AbortController();
      const error = await this.watch(stop.signal).catch(thrown => thrown);
      stop.abort();
      // The master redirects the page to the leader.
      if (error.status === 307) return location.reload();
      this.problem = error.status ? error.message : 'The master cannot be reached';
      if (this.live) pause = PAUSE_MIN_MS;
      this.live = false;
      this.changed();
      await sleep(pause);
    }
  }

  // Polls the master until a request throws. It never returns normally.
  async watch(signal) {
    const ask = () => page('summary', {show: 'frameworks'}, {signal: AbortSignal.timeout(SILENCE_MAX_MS)});
    for (const pace = new Pace(); ; await sleep(pace.pause())) {
      await whenVisible();
      this.cluster.setFrameworks(await pace.measure(ask));
      if (!this.live) repeat(signal, () => this.namespaces.pause(), () => this.namespaces.poll());
      Object.assign(this, {live: true, problem: ''});
      this.changed();
    }
  }

  // Returns a description of the current problem, or an empty string.
  trouble() {
    return this.problem || [...this.refusals.values()][0] || '';
  }

  // Calls `take` with each answer of `ask(options)` until `signal` is aborted. Returns a function that asks again at once.
  follow(signal, ask, take) {
    let stop = new AbortController();
    const end = () => {
      stop.abort();
      this.refusals.delete(ask);
    };
    const start = headers => {
      end();
      if (signal.aborted) return;
      const own = (stop = new AbortController()).signal;
      const pace = new Pace();
      repeat(own, () => pace.pause(), async () => {
        if (!this.live) return;
        const outcome = await pace.measure(() => ask({signal: own, headers})).then(answer => ({answer}), error => ({error}));
        headers = {};
        if (own.aborted) return;
        this.refusals.delete(ask);
        // watch() notices if the master is lost or does not lead.
        if (!outcome.error) take(outcome.answer);
        else if (outcome.error.status >= 400) this.refusals.set(ask, outcome.error.message);
        this.changed();
      });
    };
    signal.addEventListener('abort', end);
    start({});
    return () => start({'Cache-Control': 'no-cache'});
  }
}
