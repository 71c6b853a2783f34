// Services outside of namespaces: the tasks of a framework that have the same name for discovery. The master does not know what
// their schedulers want, so they have no state here.
import {page} from './api.js';
import {hasFailed, statusOf} from './records.js';

const FAILURE_SHOWN_SECONDS = 180; // A crash-looping service has no task between restarts.
const SCHEDULERS_ASKED_MAX = 10;
const REASONS_AT_REST = ['suppressed', 'no_role', 'not_connected', 'deactivated', 'not_subscribed', 'removed'];

export const serviceName = task => task.discovery && task.discovery.name;

// Follows the services outside namespaces, and returns a function that returns the current list.
export function followOtherServices({cluster, connection, signal}) {
  let all = [];
  connection.follow(signal, options => page('summary', {show: 'services'}, options), summary => all = summary.services);
  const isNews = end => end && hasFailed(end) && Date.now() / 1000 - end.time < FAILURE_SHOWN_SECONDS;
  return () => all.map(service => {
    const end = service.last_end && statusOf(service.last_end);
    return {...service, key: `${service.framework_id}/${service.name}`, owner: cluster.frameworks.get(service.framework_id),
      failed: isNews(end) && end};
  }).filter(one => one.owner && (one.launched > 0 || one.failed));
}

// A scheduler with a state folder asks for offers only while it has waiting instances.
export function askingSchedulers({cluster, namespaces, explanations}) {
  if (!namespaces.known) return [];
  return [...cluster.frameworks.values()].filter(one => one.keepsServices && one.state === 'active' && !namespaces.hasFramework(one.id))
    .slice(0, SCHEDULERS_ASKED_MAX).filter(one => {
      const {reason} = explanations.ofFramework(one) || {};
      return reason && !REASONS_AT_REST.includes(reason);
    });
}
