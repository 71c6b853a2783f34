// Computes a chart's axes and the positions of its steps and values.
import {svg} from '../parts/svg.js';
import {UNITS, axisOf} from '../parts/units.js';

const LETTER = 6.8;  // About the width of a letter of a label, in pixels.
const LETTERS_MAX = 36;
const PLOT_HEIGHT = 280;

const shortened = text => text.length > LETTERS_MAX ? `${text.slice(0, 12)}…${text.slice(13 - LETTERS_MAX)}` : text;

function valueAxis(chart, series, steps) {
  const found = series.flatMap(one => steps.flatMap(step => [one.values[step], one.lows[step], one.highs[step]]));
  const numbers = [...found, chart.goal].filter(Number.isFinite);
  const [least, most] = [Math.min, Math.max].map(pick => numbers.reduce((a, b) => pick(a, b), 0));
  // A confidence interval can extend below 0 even if no value can be negative.
  const signed = chart.goal < 0 || series.some(one => one.values.some(value => value < 0));
  const whole = chart.unit === 'number' && numbers.every(Number.isInteger);
  return axisOf(UNITS[whole ? 'count' : chart.unit], signed ? least : 0, most, 6);
}

export function layOut({chart, series, first, last, width}) {
  const steps = Array.from({length: last - first + 1}, (_, index) => first + index);
  const axis = valueAxis(chart, series, steps);
  const longest = LETTER * Math.max(...steps.map(step => shortened(chart.steps[step]).length));
  const slanted = longest + 8 > (width - 80) / steps.length && (longest > 8 * LETTER || (chart.kind === 'bars' && steps.length <= 60));
  const left = Math.max(14 + LETTER * Math.max(...axis.ticks.map(tick => tick.label.length)),
    slanted ? 0.8 * LETTER * shortened(chart.steps[first]).length - width / steps.length / 2 : 0);
  const [right, top, bottom] = [width - 8, 18, 18 + PLOT_HEIGHT];
  const slot = (right - left) / steps.length;
  const placed = chart.kind === 'lines' && chart.positions.length === chart.steps.length && chart.positions[last] > chart.positions[first];
  const inset = Math.min(slot / 2, Math.max(24, longest / 2));
  const share = step => (chart.positions[step] - chart.positions[first]) / (chart.positions[last] - chart.positions[first]);
  const round = pixels => Math.round(10 * pixels) / 10;
  return {
    steps, axis, slanted, longest, left, right, top, bottom, slot, width, unit: chart.unit,
    height: bottom + (slanted ? 24 + 0.6 * longest : 26) + (chart.stepsTitle ? 20 : 0),
    x: step => round(placed ? left + inset + share(step) * (right - left - 2 * inset) : left + (step - first + 0.5) * slot),
    y: value => round(bottom - PLOT_HEIGHT * (Math.max(value, axis.low) - axis.low) / (axis.high - axis.low)),
  };
}

function stepLabels(chart, {steps, x, bottom, slanted, longest, width}) {
  let free = -Infinity;
  return steps.map(step => {
    if (x(step) < free) return null;
    free = x(step) + (slanted ? 20 : longest + (steps.length > 30 ? 24 : 6));
    const label = shortened(chart.steps[step]);
    const middle = Math.min(x(step), width - LETTER * label.length / 2);
    return [svg('path', {class: 'axis', d: `M${x(step)} ${bottom}v4`}), slanted
      ? svg('text', {transform: `translate(${x(step) + 3} ${bottom + 16}) rotate(-35)`, 'text-anchor': 'end'}, label)
      : svg('text', {x: middle, y: bottom + 19, 'text-anchor': 'middle'}, label)];
  });
}

export function axes(chart, layout) {
  const {axis, left, right, height, y} = layout;
  return [
    axis.ticks.map(({value, label}) => [
      svg('path', {class: value === 0 ? 'axis' : 'grid', d: `M${left} ${Math.round(y(value)) + 0.5}H${right}`}),
      svg('text', {x: left - 8, y: y(value) + 4, 'text-anchor': 'end'}, label)]),
    stepLabels(chart, layout),
    svg('text', {class: 'steps-title', x: (left + right) / 2, y: height - 4, 'text-anchor': 'middle'}, chart.stepsTitle),
  ];
}

export function goalLine({goal, unit}, {left, right, y}) {
  return Number.isFinite(goal) && svg('g', {class: 'goal'},
    svg('path', {d: `M${left} ${y(goal)}H${right}`}),
    svg('text', {x: right, y: y(goal) - 6, 'text-anchor': 'end'}, `Goal: ${UNITS[unit].text(goal)}`));
}
