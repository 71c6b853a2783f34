// What all reports have: the header, the title, the theme, and drawing whatever is in view.
import {THEMES, setTheme, startTheme, theme} from '../../app/common/colours.js';
import {element} from '../../app/common/dom.js';
import {answerCard, assumptionCard} from './answer.js';
import {drawAll, invalidateAll} from './drawing.js';

// `build` returns {content, sections, tools}. `sections` are the id and the name of each link in the header.
export function showFrame(page, build) {
  const {title, command} = page;
  startTheme(invalidateAll);
  const {content, sections = [], tools} = build();
  const icon = document.querySelector('link[rel=icon]').href;
  document.title = `${title} · Meseta`;
  document.body.append(
    element('header', {},
      element('span', {class: 'brand'}, element('img', {src: icon, alt: '', width: 22, height: 22}), 'Meseta'),
      element('nav', {'aria-label': 'Sections'}, sections.map(([id, name]) => element('a', {href: `#${id}`}, name))),
      element('div', {class: 'tools'}, tools, themeButton(), element('button', {class: 'minor', onclick: () => print()}, 'Print'))),
    element('main', {class: 'stack'},
      element('div', {class: 'title'}, element('h1', {}, title)), answerCard(page), content, assumptionCard(page),
      command && element('p', {class: 'muted'}, 'Made by ', element('code', {id: 'command'}, command))));
  const target = document.getElementById(location.hash.slice(1));
  if (target) target.scrollIntoView();
  addEventListener('beforeprint', () => showPaper(true));
  addEventListener('afterprint', () => showPaper(false));
}

function themeButton() {
  const label = () => `Theme: ${theme()}`;
  const button = element('button', {id: 'theme', onclick: () => {
    setTheme(THEMES[(THEMES.indexOf(theme()) + 1) % THEMES.length]);
    button.textContent = label();
    invalidateAll();
  }}, label());
  return button;
}

// No script runs during the print layout, so the page switches to the paper's width and colours beforehand.
function showPaper(paper) {
  document.documentElement.classList.toggle('paper', paper);
  if (paper) document.documentElement.dataset.theme = 'light';
  else setTheme(theme());
  drawAll();
}
