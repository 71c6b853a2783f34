// The legend of a chart. A click hides or shows a series, and a double click shows it alone.
import {element} from '../../app/common/dom.js';
import {swatch} from './styles.js';

export class Legend {
  constructor(names, kind, changed) {
    Object.assign(this, {changed, shown: names.map(() => true), values: names.map(() => element('b'))});
    this.buttons = names.map((name, index) => element('button', {
      'aria-pressed': 'true', title: `${name}: click to hide or show, double-click to show alone`,
      onclick: () => this.choose(this.shown.map((shown, other) => other === index ? !shown : shown)),
      ondblclick: () => this.choose(this.shown.map((_, other) => other === index)),
    }, swatch(index, kind), element('span', {}, name), this.values[index]));
    this.node = element('div', {class: 'legend', role: 'group', 'aria-label': 'Legend'}, this.buttons);
  }

  choose(shown) {
    this.shown = shown.includes(true) ? shown : shown.map(() => true);
    this.buttons.forEach((button, index) => button.setAttribute('aria-pressed', this.shown[index]));
    this.changed();
  }

  showValues(texts) {
    this.values.forEach((node, index) => node.textContent = texts[index]);
  }
}
