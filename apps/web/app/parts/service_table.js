// The table of the services and jobs of namespaces, with the columns of `meseta ps`.
import {element} from '../common/dom.js';
import {time} from '../common/format.js';
import {askingSchedulers} from '../data/other_services.js';
import {badge, bar, link, table} from './widgets.js';

const TONES = {ready: 'good', running: 'good', scheduled: 'muted', finished: 'muted', down: 'muted',
  failing: 'bad', failed: 'bad', paused: 'bad'};

const toneOf = service => TONES[service.state] || 'warn';

export const localTime = text => time(Date.parse(text) / 1000);
export const serviceBadge = service => badge(service.state, toneOf(service));
export const healthText = service =>
  service.job || service.state === 'finished' ? '-' : `${service.healthy}/${service.wanted}`;
export const isUpdating = service => ['updating', 'reverting', 'canary', 'paused'].includes(service.state);
export const progress = (done, all, word) => element('span', {class: 'usage progress'}, `${done} of ${all} ${word}`, bar(done, all));
// Returns 0 if the service has failed, 1 if it is changing or waiting, and 2 otherwise.
export const calmOf = service => service.failed ? 0 : toneOf(service) === 'warn' ? 1 : 2;

const detailOf = ({detail, next_run: next}) => [detail, next && `next run at ${localTime(next)}`].filter(Boolean).join('; ');

export function serviceTable(options) {
  return table({key: service => `${service.namespace}/${service.name}`, ...options, columns: [
    {title: 'Service', value: service => service.name, cell: service => link(service.name, 'services', service.namespace, service.name)},
    {title: 'Namespace', minor: true, value: service => service.namespace},
    {title: 'State', value: service => service.state, cell: serviceBadge},
    {title: 'Version', number: true, minor: true, value: service => service.version},
    {title: 'Healthy', number: true, value: service => service.healthy, cell: healthText},
    {title: 'Waiting', number: true, minor: true, value: service => service.waiting},
    {title: 'Detail', value: detailOf},
  ]});
}

export function unknownWaits(app) {
  const names = askingSchedulers(app).map(one => `'${one.name}'`);
  return names.length > 0 && `More instances may be waiting: ${names.join(', ')} ${names.length === 1 ? 'asks' : 'ask'} for offers. ` +
    'Only the scheduler knows what they are for; see meseta ps.';
}
