// Headline figures, notes, choosers, and tables of texts.
import {element} from '../../app/common/dom.js';
import {Table} from '../../app/common/table.js';

const ROWS = 25;
const ROWS_ON_PAPER = 200;
const FACTORS = {
  '': 1, '%': 1, 'x': 1, '×': 1, 'ns': 1e-9, 'us': 1e-6, 'µs': 1e-6, 'ms': 1e-3, 's': 1, 'm': 60, 'min': 60, 'h': 3600, 'd': 86400,
  'w': 604800, 'B': 1, 'KB': 2 ** 10, 'MB': 2 ** 20, 'GB': 2 ** 30, 'TB': 2 ** 40, 'PB': 2 ** 50,
};
const AMOUNT = /^([-+]?\d[\d,]*(?:\.\d+)?(?:e[-+]?\d+)?) ?([a-zA-Zµ%×]*)(?= |$|\d)/;
const NOTHING = /^(|-|–|none|never|n\/a)$/;

export function headlines(figures) {
  return figures.length > 0 && element('div', {class: 'figures', id: 'headlines'}, figures.map(({label, value, note}) =>
    element('div', {class: 'card figure', 'data-figure': label},
      element('span', {class: 'muted'}, label), element('strong', {}, value),
      note && element('small', {class: 'muted'}, note))));
}

export function noteCard(id, notes, tone = '') {
  return notes.length > 0 && element('div', {class: `card notes ${tone}`, id}, notes.map(note => element('p', {}, note)));
}

export function chooser(label, names, chosen) {
  return element('select', {'aria-label': label, onchange: event => chosen(event.target.selectedIndex)},
    names.map(name => element('option', {}, name)));
}

// The value of a text that starts with a number and perhaps a unit, such as `1,200`, `1.5ms ± 0.1` or `1h 30m`. Else NaN.
function amountOf(text) {
  const [found, digits, unit] = AMOUNT.exec(text) || [];
  if (!found) return NaN;
  const rest = text.slice(found.length).trim();
  return Number(digits.replaceAll(',', '')) * FACTORS[unit] + (/^[dhm]$/.test(unit) && /^\d/.test(rest) ? amountOf(rest) : 0);
}

function columnOf(title, index, rows) {
  const cell = row => row.cells[index] || '';
  const amounts = rows.map(row => NOTHING.test(cell(row)) ? -Number.MAX_VALUE : amountOf(cell(row)));
  const number = !amounts.some(Number.isNaN) && amounts.some(amount => amount > -Number.MAX_VALUE);
  return {title, cell, number, value: number ? row => amounts[row.index] : cell};
}

// The first row has the names of the columns. A column of amounts is sorted by their values.
export function textTable({title, rows: [titles = [], ...texts]}, id) {
  const rows = texts.map((cells, index) => ({cells, index, toString: () => cells.join(' ')}));
  // The filter searches the key's text. The initial `sort` matches no column, so the rows keep their order.
  const table = new Table({
    title, columns: titles.map((name, index) => columnOf(name, index, rows)), empty: 'No rows.', filtered: rows.length > 12,
    key: row => row, sort: '\n', pageSize: ROWS,
  });
  table.show(rows);
  table.node.id = id;
  for (const [event, pageSize] of [['beforeprint', ROWS_ON_PAPER], ['afterprint', ROWS]]) {
    addEventListener(event, () => Object.assign(table, {pageSize}).change({page: 0}));
  }
  return table.node;
}
