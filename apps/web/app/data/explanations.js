// The master's answers to /why. An answer can require a scan of all agents, so only visible items are requested, one at a time.
import {page} from './api.js';

const FRESH_MS = 3000;
const KEPT_MAX = 1000;

export class Explanations {
  constructor(changed) {
    Object.assign(this, {changed, answers: new Map(), wanted: new Map(), asking: false});
  }

  // Forgets the questions that were not asked yet. Call it before the screen is drawn.
  begin() {
    this.wanted.clear();
  }

  // Each of these methods returns the latest answer, or undefined before the first answer.
  ofTask(task) {
    return this.get(`${task.key} ${task.state} ${task.preempted}`, {framework_id: task.framework, task_id: task.id});
  }

  ofFramework(framework) {
    return this.get(`${framework.id} ${framework.state}`, {framework_id: framework.id});
  }

  get(key, parameters) {
    const known = this.answers.get(key);
    if (!known || performance.now() - known.at > FRESH_MS) {
      this.wanted.set(key, parameters);
      if (!this.asking) this.ask();
    }
    return known;
  }

  async ask() {
    this.asking = true;
    while (this.wanted.size > 0) {
      const [[key, parameters]] = this.wanted;
      const answer = await page('why', parameters).catch(error => ({sentence: error.message}));
      this.wanted.delete(key);
      this.answers.delete(key);
      this.answers.set(key, {...answer, at: performance.now()});
      if (this.answers.size > KEPT_MAX) this.answers.delete(this.answers.keys().next().value);
      this.changed();
    }
    this.asking = false;
  }
}
