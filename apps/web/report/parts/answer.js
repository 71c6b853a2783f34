// The top of each report: the answer, why it can be wrong, and what it assumes.
import {element} from '../../app/common/dom.js';

const list = (id, title, lines) => lines.length > 0 &&
  element('div', {id}, element('h2', {}, title), element('ul', {}, lines.map(line => element('li', {}, line))));

const factList = facts => facts.length > 0 &&
  element('dl', {id: 'facts'}, facts.flatMap(({label, text}) => [element('dt', {}, label), element('dd', {}, text)]));

function summaryTable({title, rows: [titles, ...rows] = []}) {
  const line = (tag, cells) => element('tr', {}, cells.map(cell => element(tag, {}, cell)));
  return Boolean(titles) && element('div', {id: 'summary', class: 'scroll'}, element('h2', {}, title),
    element('table', {}, element('thead', {}, line('th', titles)), element('tbody', {}, rows.map(cells => line('td', cells)))));
}

// If there are facts, they fill the first screen, and assumptionCard() shows the assumptions instead.
export function answerCard({answer, facts = [], summary = {}, doubts: [direction, ...losses] = [], assumptions = []}) {
  return Boolean(answer) && element('section', {class: 'card answer', id: 'answer'},
    element('p', {id: 'sentence'}, answer), factList(facts), summaryTable(summary), list('doubts', direction, losses),
    facts.length === 0 && list('assumptions', 'Assumptions', assumptions));
}

export function assumptionCard({facts = [], assumptions = []}) {
  return facts.length > 0 && assumptions.length > 0 &&
    element('section', {class: 'card answer'}, list('assumptions', 'Assumptions', assumptions));
}
