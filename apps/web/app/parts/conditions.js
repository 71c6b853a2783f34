// The table of conditions: what is wrong with services and daemons, since when, and what to do.
import {localTime} from './service_table.js';
import {badge, link, table} from './widgets.js';

const TONES = {error: 'bad', warning: 'warn', wait: 'muted'};
const ORDER = Object.keys(TONES);

const daemonsOf = ({daemon, names, count}) =>
  `${daemon}${count > 1 ? 's' : ''} ${names.join(', ')}${count > names.length ? ` and ${count - names.length} more` : ''}`;

// Returns the conditions of these services and of the daemons, the errors first.
export function allConditions(services, ofDaemons = []) {
  const rows = [
    ...ofDaemons.map(one => ({...one, of: daemonsOf(one)})),
    ...services.flatMap(({namespace, name, conditions = []}) =>
      conditions.map(one => ({...one, of: `${namespace}/${name}`, path: ['services', namespace, name]}))),
  ];
  return rows.sort((a, b) => ORDER.indexOf(a.severity) - ORDER.indexOf(b.severity)).map((one, number) => ({...one, number}));
}

export function conditionTable({title, named}) {
  return table({title, key: one => one.number, pageSize: 10, filtered: false, columns: [
    ...named ? [{title: 'Subject', value: one => one.of, cell: one => one.path ? link(one.of, ...one.path) : one.of}] : [],
    {title: 'Severity', value: one => one.severity, cell: one => badge(one.severity, TONES[one.severity] || 'warn')},
    {title: 'Condition', value: one => one.what},
    {title: 'Remedy', optional: true, value: one => one.remedy},
    {title: 'Since', minor: true, value: one => localTime(one.since)},
  ]});
}
