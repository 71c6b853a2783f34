// The lines and bars of a chart. A series is a few paths, however many steps it has.
import {barPath, classOf, linePath, markerAt} from '../parts/styles.js';
import {svg} from '../parts/svg.js';
import {UNITS} from '../parts/units.js';

const MARKED_STEPS_MAX = 40;

// Returns the runs of consecutive steps that have no gap.
function stretches(steps, present) {
  const found = [];
  for (const step of steps.filter(present)) {
    if (step === steps[0] || !present(step - 1)) found.push([]);
    found[found.length - 1].push(step);
  }
  return found;
}

const hasInterval = ({lows, highs}, step) => Number.isFinite(lows[step]) && Number.isFinite(highs[step]);
const whisker = (x, low, high, half) => `M${x - half} ${low}h${2 * half}M${x} ${low}V${high}M${x - half} ${high}h${2 * half}`;

// A cross on each value whose setting misses the goals.
function crosses({values, misses = []}, steps, x, y) {
  const d = steps.filter(step => misses[step] && Number.isFinite(values[step]))
    .map(step => `M${x(step) - 4} ${y(values[step]) - 4}l8 8m0-8l-8 8`).join('');
  return d && ['miss halo', 'miss'].map(kind => svg('path', {class: kind, d}));
}

export function lines(series, {steps, x, y}) {
  const through = (some, values) => some.map(step => `${x(step)} ${y(values[step])}`).join('L');
  const bands = series.map(one => svg('g', {class: classOf(one.index)},
    stretches(steps, step => hasInterval(one, step)).map(some => some.length > 1
      ? svg('path', {class: 'band', d: `M${through(some, one.highs)}L${through([...some].reverse(), one.lows)}z`})
      : svg('path', {class: 'line', d: whisker(x(some[0]), y(one.lows[some[0]]), y(one.highs[some[0]]), 4)}))));
  return [bands, series.map(({index, name, values}) => {
    const parts = stretches(steps, step => Number.isFinite(values[step]));
    const marked = parts.filter(some => some.length === 1 || steps.length <= MARKED_STEPS_MAX).flat();
    return svg('g', {class: classOf(index), 'data-series': name},
      linePath(index, parts.map(some => `M${through(some, values)}`).join('')),
      svg('path', {class: 'solid', d: marked.map(step => markerAt(index, x(step), y(values[step]))).join('')}));
  }), series.map(one => crosses(one, steps, x, y))];
}

export function bars(series, {steps, x, y, slot, unit}) {
  const width = Math.min(72, 0.8 * slot / series.length);
  const half = width > 6 ? width / 2 - 1 : width / 2;
  const {text} = UNITS[unit];
  const labelled = width > 16 && series.every(({values}) => steps.every(step => 6.2 * text(values[step] || 0).length <
    (series.length === 1 ? slot : width)));
  return series.map((one, place) => {
    const {index, name, values, lows, highs, misses = []} = one;
    const middle = step => x(step) + (place - (series.length - 1) / 2) * width;
    const present = steps.filter(step => Number.isFinite(values[step]));
    const barsAt = some =>
      barPath(index, some.map(step => `M${middle(step) - half} ${y(0)}V${y(values[step])}h${2 * half}V${y(0)}z`).join(''));
    const uncertain = width < 3 ? [] : present.filter(step => hasInterval(one, step) && lows[step] < highs[step]);
    return svg('g', {class: classOf(index), 'data-series': name},
      barsAt(present.filter(step => !misses[step])),
      misses.includes(1) && svg('g', {opacity: 0.35}, barsAt(present.filter(step => misses[step]))),
      svg('path', {class: 'whisker', d: uncertain.map(step =>
        whisker(middle(step), y(lows[step]), y(highs[step]), Math.min(5, half / 2))).join('')}),
      crosses(one, steps, middle, y),
      labelled && present.map(step => svg('text', {
        class: 'value', x: middle(step), y: y(Math.max(0, values[step], highs[step] || 0)) - 7, 'text-anchor': 'middle',
      }, text(values[step]))));
  });
}
