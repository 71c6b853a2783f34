// Numbers, sizes and times as people read them.

const NUMBER = new Intl.NumberFormat('en', {maximumFractionDigits: 3});
const SHORT_NUMBER = new Intl.NumberFormat('en', {maximumFractionDigits: 1});
const SIZE_UNITS = ['B', 'KB', 'MB', 'GB', 'TB', 'PB'];
const TIME_UNITS = [[86400, 'd'], [3600, 'h'], [60, 'm']];

export const number = value => NUMBER.format(value);
export const percent = value => `${SHORT_NUMBER.format(value)}%`;
export const megabytes = value => value === 0 ? '0' : bytes(value * 2 ** 20);

export function bytes(value) {
  let unit = 0;
  while (value >= 1024 ** (unit + 1) && unit + 1 < SIZE_UNITS.length) unit++;
  return `${SHORT_NUMBER.format(value / 1024 ** unit)} ${SIZE_UNITS[unit]}`;
}

export function duration(seconds) {
  const [size, unit] = TIME_UNITS.find(([least]) => seconds >= least) || [1, 's'];
  return `${SHORT_NUMBER.format(seconds / size)}${unit}`;
}

// Formats seconds since 1970 in the user's time zone, as in `2030-01-31 22:00:00`.
export function time(seconds) {
  if (!seconds) return '';
  const date = new Date(seconds * 1000);
  const local = new Date(date.getTime() - date.getTimezoneOffset() * 60000);
  return Number.isNaN(local.getTime()) ? '' : local.toISOString().slice(0, 19).replace('T', ' ');
}
