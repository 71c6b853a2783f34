// Services outside of namespaces: the tasks of a framework that have the same name for discovery. The master does not know what
// their schedulers want, so they have no state here.
import {hasEnded, hasFailed, sinceOf} from './records.js';

const FAILURE_SHOWN_SECONDS = 180; // A crash loop has pauses without a task.
const SCHEDULERS_ASKED_MAX = 10;
const REASONS_AT_REST = ['suppressed', 'no_role', 'not_connected', 'deactivated', 'not_subscribed', 'removed'];

export const serviceName = task => task.discovery && task.discovery.name;

const isHealthy = task => task.state === 'running' && (task.healthy === undefined ? !task.checked : task.healthy);

export function otherServices({cluster, namespaces}) {
  if (!namespaces.known) return [];
  const all = new Map();
  const ofNamespaces = new Set(namespaces.all.map(one => one.framework_id));
  for (const task of cluster.tasksWhere(serviceName)) {
    const owner = cluster.frameworks.get(task.framework);
    if (!owner || owner.state === 'completed' || ofNamespaces.has(owner.id)) continue;
    const key = `${task.framework}/${serviceName(task)}`;
    if (!all.has(key)) all.set(key, {key, name: serviceName(task), owner, launched: 0, healthy: 0, versions: new Set()});
    const service = all.get(key);
    if (hasEnded(task)) {
      if (!service.ended || sinceOf(task) >= sinceOf(service.ended)) service.ended = task;
      continue;
    }
    service.launched++;
    if (isHealthy(task)) service.healthy++;
    if (task.discovery.version) service.versions.add(task.discovery.version);
  }
  const isNews = task => task && hasFailed(task) && Date.now() / 1000 - sinceOf(task) < FAILURE_SHOWN_SECONDS;
  return [...all.values()].map(one => ({...one, failed: isNews(one.ended) && one.ended})).filter(one => one.launched > 0 || one.failed);
}

// A scheduler of a folder asks for offers only while instances wait.
export function askingSchedulers({cluster, namespaces, explanations}) {
  if (!namespaces.known) return [];
  return [...cluster.frameworks.values()].filter(one => one.keepsServices && one.state === 'active' && !namespaces.hasFramework(one.id))
    .slice(0, SCHEDULERS_ASKED_MAX).filter(one => {
      const {reason} = explanations.ofFramework(one) || {};
      return reason && !REASONS_AT_REST.includes(reason);
    });
}
