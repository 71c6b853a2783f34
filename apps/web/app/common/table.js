// A table that sorts, filters and pages its rows. Only one page is in the document, whatever their number.
//
// A column has a `title` and some of these:
//   value(row)   a text or a number, to sort and to filter by
//   cell(row)    what is shown instead of the value; called only for rows of the page
//   number       true: aligned to the right
//   minor        true: hidden on narrow screens
//   optional     true: hidden while it is empty in all rows of the page
import {element, fill} from './dom.js';
import {number} from './format.js';

const collator = new Intl.Collator('en', {numeric: true});
const compare = (a, b) => typeof a === 'number' ? a - b : collator.compare(a, b);

export class Table {
  // `key(row)` is unique, and the filter finds it too. `sort`: the title of a column, with `-` for descending.
  // `state`: an object that keeps the reader's choices; pass it again to restore them.
  constructor({title, columns, key, empty, sort = '', pageSize = 50, filtered = true, state = {}}) {
    Object.assign(this, {columns, key, empty, pageSize, rows: [], shown: new Map()});
    this.state = Object.assign(state, {sort, filter: '', page: 0, ...state});
    this.heads = columns.map(column => this.headOf(column));
    this.body = element('tbody');
    this.note = element('p', {class: 'muted'});
    this.range = element('span', {class: 'muted'});
    this.previous = element('button', {onclick: () => this.change({page: this.state.page - 1})}, 'Previous');
    this.next = element('button', {onclick: () => this.change({page: this.state.page + 1})}, 'Next');
    this.pager = element('div', {class: 'row pager'}, this.range, this.previous, this.next);
    this.table = element('div', {class: 'scroll'},
      element('table', {'aria-label': title}, element('thead', {}, element('tr', {}, this.heads)), this.body));
    const filter = filtered && element('input', {
      type: 'search', placeholder: 'Filter', 'aria-label': `Filter: ${title}`, value: this.state.filter,
      oninput: event => this.change({filter: event.target.value, page: 0}),
    });
    this.node = element('section', {class: 'card stack table'},
      element('div', {class: 'row'}, element('h2', {}, title), this.pager, filter), this.table, this.note);
  }

  show(rows) {
    this.rows = rows;
    const matching = this.sorted(this.matching());
    const last = Math.max(0, Math.ceil(matching.length / this.pageSize) - 1);
    const page = this.state.page = Math.min(this.state.page, last);
    const first = page * this.pageSize;
    const visible = matching.slice(first, first + this.pageSize);
    this.showRows(visible);
    this.hideEmptyColumns();
    this.table.hidden = visible.length === 0;
    this.note.hidden = visible.length > 0;
    fill(this.note, rows.length === 0 ? this.empty : 'Nothing matches the filter.');
    fill(this.range, `${number(first + 1)} to ${number(first + visible.length)} of ${number(matching.length)}`);
    this.pager.hidden = last === 0;
    this.previous.disabled = page === 0;
    this.next.disabled = page === last;
  }

  change(choices) {
    Object.assign(this.state, choices);
    this.show(this.rows);
  }

  headOf(column) {
    const sort = () => this.change({sort: this.state.sort === column.title ? `-${column.title}` : column.title, page: 0});
    return element('th', {scope: 'col', class: classOf(column)},
      column.value ? element('button', {onclick: sort}, column.title) : column.title);
  }

  // Returns the rows in which each word of the filter occurs in the key or in a text column.
  matching() {
    const words = this.state.filter.toLowerCase().split(/\s+/).filter(Boolean);
    if (words.length === 0) return this.rows;
    const columns = this.columns.filter(column => column.value);
    return this.rows.filter(row => {
      const texts = columns.map(column => column.value(row)).filter(value => typeof value === 'string');
      const text = `${this.key(row)} ${texts.join(' ')}`.toLowerCase();
      return words.every(word => text.includes(word));
    });
  }

  sorted(rows) {
    const sign = this.state.sort.startsWith('-') ? -1 : 1;
    const column = this.columns.find(one => one.title === this.state.sort.replace(/^-/, ''));
    this.heads.forEach((head, index) => {
      if (this.columns[index] === column) head.setAttribute('aria-sort', sign > 0 ? 'ascending' : 'descending');
      else head.removeAttribute('aria-sort');
    });
    if (!column) return rows;
    return rows.map(row => [column.value(row), row]).sort((a, b) => sign * compare(a[0], b[0])).map(pair => pair[1]);
  }

  // Shows the rows. Each row reuses its element, so that it keeps the focus.
  showRows(rows) {
    const focused = document.activeElement;
    const shown = new Map(rows.map(row => [this.key(row), this.rowOf(row)]));
    for (const [key, node] of this.shown) if (!shown.has(key)) node.remove();
    [...shown.values()].forEach((node, index) => {
      if (this.body.children[index] !== node) this.body.insertBefore(node, this.body.children[index] || null);
    });
    this.shown = shown;
    if (focused !== document.activeElement && this.body.contains(focused)) focused.focus({preventScroll: true});
  }

  hideEmptyColumns() {
    this.columns.forEach((column, index) => {
      if (!column.optional) return;
      const cells = [...this.body.children].map(row => row.children[index]);
      const empty = cells.every(cell => !cell.firstChild);
      for (const cell of [this.heads[index], ...cells]) cell.hidden = empty;
    });
  }

  rowOf(row) {
    const node = this.shown.get(this.key(row)) ||
      element('tr', {}, this.columns.map(column => element('td', {class: classOf(column)})));
    this.columns.forEach((column, index) => {
      const content = (column.cell || column.value)(row);
      fill(node.children[index], typeof content === 'number' ? number(content) : content);
    });
    return node;
  }
}

const classOf = column => ['number', 'minor'].filter(name => column[name]).join(' ') || undefined;
