// The top of each report: the answer, why it can be wrong, and what it assumes.
import {element} from '../../app/common/dom.js';

const list = (id, title, lines) => lines.length > 0 &&
  element('div', {id}, element('h2', {}, title), element('ul', {}, lines.map(line => element('li', {}, line))));

export function answerCard({answer, doubts: [direction, ...losses] = [], assumptions = []}) {
  return Boolean(answer) && element('section', {class: 'card answer', id: 'answer'},
    element('p', {id: 'sentence'}, answer), list('doubts', direction, losses), list('assumptions', 'Assumptions', assumptions));
}
