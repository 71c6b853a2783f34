// The namespaces that the reader may see, with their services as `meseta ps --json` has them.
import {request, withQuery} from './api.js';

const POLL_MIN_MS = 1000;
const POLL_MS_PER_SERVICE = 4;

const route = (...names) => ['services', ...names].map(encodeURIComponent).join('/');

export class Namespaces {
  constructor(changed) {
    Object.assign(this, {changed, all: [], services: [], waiting: 0, known: false, problem: '', principal: '', headers: {}});
  }

  pause() {
    return Math.max(POLL_MIN_MS, POLL_MS_PER_SERVICE * this.services.length);
  }

  // Requests an endpoint whose answer depends on the signed-in account.
  async page(path, parameters) {
    return (await request(parameters ? withQuery(path, parameters) : path, {headers: this.headers})).json();
  }

  // Polls without waiting for a new revision, because each waiting tab would hold one of the browser's six connections.
  async poll() {
    const {headers} = this;
    try {
      const {namespaces} = await this.page(route(), {instances: false});
      if (headers !== this.headers || (this.known && !this.problem && JSON.stringify(namespaces) === JSON.stringify(this.all))) return;
      const services = namespaces.flatMap(({namespace, services: its}) => its.map(service => ({...service, namespace})));
      Object.assign(this, {all: namespaces, services, waiting: services.reduce((sum, one) => sum + one.waiting, 0), problem: ''});
    } catch (error) {
      this.problem = `The services cannot be read: ${error.message}`;
    }
    this.known = true;
    this.changed();
  }

  find(namespace, name) {
    return this.services.find(one => one.namespace === namespace && one.name === name);
  }

  hasFramework(id) {
    return this.all.some(one => one.framework_id === id);
  }

  // Returns the namespace with only this service, including the service's instances, history and runs.
  detailsOf(namespace, name) {
    return this.page(route(namespace, name));
  }

  // Returns the service's resource usage and its history.
  async useOf(namespace, service) {
    return (await this.page(route('-', 'use'), {namespace, service, history: true})).services[0] || {};
  }

  // Sends a change and returns the lines of the answer. A retry with the same `id` changes nothing.
  async change(namespace, verb, subject, id) {
    const response = await request(route(namespace, verb), {method: 'POST', headers: {...this.headers, 'Content-Type': 'application/json'},
      body: JSON.stringify({request_id: id, services: [subject]})});
    return (await response.json()).lines;
  }

  // A browser prompts for a credential only if reading requires one. The credential given here is kept only in memory.
  async signIn(principal, secret) {
    const headers = {Authorization: `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(`${principal}:${secret}`)))}`};
    await request(withQuery(route(), {instances: false}), {headers, credentials: 'omit'}); // Avoids the browser's login dialog.
    await this.become(principal, headers);
  }

  signOut() {
    return this.become('', {});
  }

  become(principal, headers) {
    Object.assign(this, {principal, headers});
    this.changed();
    return this.poll();
  }
}
