// Faults on the time axis: a lane of their own, and hatching over the agents that they hit.
import {element} from '../../app/common/dom.js';
import {hideTooltip, showTooltip} from '../parts/tooltip.js';
import {TimePane, percent, placeOf} from './time_pane.js';

const ROWS_MAX = 8;
const ROW_PIXELS = 22;
const MARKS_MAX = 1000;
const LISTED_MAX = 12;

// Puts each fault in the first row that has space for its label.
function rowsOf({faults, end}) {
  const free = [];
  return faults.map(({from, to, label}, index) => {
    const found = free.findIndex(time => time <= from);
    const row = found >= 0 ? found : free.length < ROWS_MAX ? free.length : index % ROWS_MAX;
    free[row] = Math.max(to, from + end * label.length / 140) + end / 200;
    return row;
  });
}

export function faultLane(axis) {
  if (axis.faults.length === 0) return false;
  const rows = rowsOf(axis);
  const layer = element('div', {class: 'layer'});
  const mark = (fault, index) => {
    const place = placeOf(axis, fault);
    return place && element('div', {
      class: `fault ${axis.shareOf(fault.from) > 0.8 ? 'late' : ''}`, style: {...place, top: `${ROW_PIXELS * rows[index]}px`},
    }, element('span', {}, fault.label));
  };
  const pane = new TimePane(axis, {
    label: 'Faults', shaded: false,
    draw: () => layer.replaceChildren(...axis.faults.map(mark).filter(Boolean).slice(0, MARKS_MAX)),
    hover: event => {
      const near = axis.span / 200;
      const active = axis.faults.filter(({from, to}) => from - near <= axis.cursor && axis.cursor <= to + near).slice(0, LISTED_MAX);
      if (active.length === 0) return hideTooltip();
      showTooltip(event, 'Faults', active.map(({label, from, to}) => [label, axis.text(from) + (to > from ? ` to ${axis.text(to)}` : '')]));
    },
  });
  pane.marks.append(layer);
  pane.setHeight(ROW_PIXELS * (rows.reduce((a, b) => Math.max(a, b)) + 1));
  const about = axis.faults.length > MARKS_MAX && `At most ${MARKS_MAX} faults are drawn. Zoom in to see later ones.`;
  return element('section', {class: 'card chart', id: 'faults'},
    element('h2', {}, 'Faults'), about && element('p', {class: 'muted about'}, about), pane.node);
}

// `heightOf(agent)` is where an agent begins, from 0 at the top to 1.
export function faultHatches(axis, heightOf) {
  return axis.faults.flatMap(fault => fault.agents.map(([first, last]) => {
    const [place, top, bottom] = [placeOf(axis, fault), heightOf(first), heightOf(last + 1)];
    return place && bottom > top && {...place, top: percent(top), height: percent(bottom - top)};
  })).filter(Boolean).slice(0, MARKS_MAX).map(style => element('div', {class: 'hatch', style}));
}
