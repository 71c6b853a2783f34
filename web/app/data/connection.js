// The connection keeps a Cluster current: by the master's events, and by asking for what has no events.
import {call, page, query} from './api.js';
import {records} from './record_io.js';
import {repeat, sleep, whenVisible} from './repeat.js';

const SILENCE_MAX_MS = 45000; // Three heartbeats.
const RETRY_MAX_MS = 8000;
const POLL_MIN_MS = 3000;
const POLL_MS_PER_AGENT = 6;
// A browser has six connections to a host for all its tabs, so hidden tabs give theirs back.
const HIDDEN_MAX_MS = 10000;

export class Connection {
  constructor(cluster, namespaces, changed) {
    Object.assign(this, {cluster, namespaces, changed, live: false, problem: ''});
  }

  async run() {
    for (let pause = 500; ; pause = Math.min(2 * pause, RETRY_MAX_MS)) {
      await whenVisible();
      try {
        await this.follow();
        this.problem = 'The master has ended the stream of events';
      } catch (error) {
        // The master redirects the page to the leader.
        if (error.status === 307) return location.reload();
        this.problem = error.status ? error.message : 'The master cannot be reached';
      }
      if (document.hidden) this.problem = '';
      if (this.live) pause = 500;
      this.live = false;
      this.changed();
      await sleep(pause);
    }
  }

  async follow() {
    const stop = new AbortController();
    let heard = performance.now();
    let seen = heard;
    const watch = setInterval(() => {
      const now = performance.now();
      if (!document.hidden) seen = now;
      if (now - heard > SILENCE_MAX_MS || now - seen > HIDDEN_MAX_MS) stop.abort();
    }, 1000);
    try {
      const response = await call('SUBSCRIBE', undefined, stop.signal);
      for await (const event of records(response.body, () => heard = performance.now())) {
        this.cluster.apply(event);
        if (event.type === 'SUBSCRIBED') this.subscribed(stop.signal);
        this.changed();
      }
    } finally {
      clearInterval(watch);
      stop.abort();
    }
  }

  subscribed(signal) {
    Object.assign(this, {live: true, problem: ''});
    repeat(signal, () => Math.max(POLL_MIN_MS, POLL_MS_PER_AGENT * this.cluster.agents.size), () => this.poll());
    repeat(signal, () => this.namespaces.pause(), () => this.namespaces.poll());
  }

  async poll() {
    try {
      const asked = performance.now();
      const agents = await page('slaves');
      this.cluster.setAgentStates(agents.slaves, asked);
      this.cluster.setAbsentAgents(agents);
      this.cluster.setExecutors(await query('GET_EXECUTORS'));
      this.changed();
    } catch {
      // The stream notices if the master is lost, and the next poll tries again.
    }
  }

  // For an agent that the reader looks at, which cannot wait for the next poll of a large cluster.
  async pollAgent(id) {
    const asked = performance.now();
    this.cluster.setAgentStates((await page('slaves', {slave_id: id})).slaves, asked);
    this.changed();
  }
}
