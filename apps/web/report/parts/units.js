// The units of charts: how values are formatted, and where an axis has its ticks.

const DIGITS = new Intl.NumberFormat('en', {maximumSignificantDigits: 3});
const EXACT = new Intl.NumberFormat('en', {maximumSignificantDigits: 9});
const WHOLE = new Intl.NumberFormat('en', {maximumFractionDigits: 0});
const COMPACT = new Intl.NumberFormat('en', {notation: 'compact', maximumSignificantDigits: 6});
const TIMES = [[86400, 'd', 2], [3600, 'h', 2], [60, 'min', 2], [1, 's', 1], [1e-3, 'ms', 1], [1e-6, 'µs', 1], [1e-9, 'ns', 0]];
const CLOCK_STEPS = [15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200];

const rounded = value => (Math.abs(value) >= 1000 ? WHOLE : DIGITS).format(value);
const timeUnit = value => TIMES.find(([size, , least]) => Math.abs(value) >= size * least);

function seconds(value) {
  const [size, name] = timeUnit(value);
  return value === 0 ? '0 s' : `${rounded(value / size)} ${name}`;
}

function decimalStep(least) {
  const power = 10 ** Math.floor(Math.log10(least));
  return power * [1, 2, 5, 10].find(factor => factor * power >= least * (1 - 1e-9));
}

function clockStep(least) {
  if (least <= 10) return decimalStep(least);
  return CLOCK_STEPS.find(step => step >= least) || 86400 * Math.max(1, decimalStep(least / 86400));
}

function secondsTick(value, step) {
  const [size, name] = TIMES.find(([least]) => step >= least * 0.999) || TIMES[TIMES.length - 1];
  if (value === 0) return '0';
  return size < 1 && Math.abs(value) >= 1 ? `${EXACT.format(value)} s` : `${EXACT.format(value / size)} ${name}`;
}

const numberTick = value => (Math.abs(value) >= 1e5 ? COMPACT : EXACT).format(value);

export const UNITS = {
  number: {text: rounded, step: decimalStep, tick: numberTick},
  count: {text: rounded, step: least => Math.max(1, decimalStep(least)), tick: numberTick},
  fraction: {text: value => `${rounded(100 * value)} %`, step: decimalStep, tick: value => `${EXACT.format(100 * value)} %`},
  seconds: {text: seconds, step: clockStep, tick: secondsTick},
};

// An axis with about `count` ticks that holds `low` and `high`.
export function axisOf(unit, low, high, count) {
  const top = high > low ? high : low + 1;
  const step = unit.step((top - low) / count);
  const [first, last] = [Math.floor(low / step + 1e-9), Math.ceil(top / step - 1e-9)];
  const values = Array.from({length: last - first + 1}, (_, index) => (first + index) * step);
  return {low: first * step, high: last * step, ticks: values.map(value => ({value, label: unit.tick(value, step)}))};
}
