// The page's keyboard shortcuts. Everything can also be reached with Tab.
import {element} from '../common/dom.js';
import {showDialog} from './dialog.js';
import {showFacts} from './widgets.js';

export function showKeys() {
  const list = element('dl');
  showFacts(list, {
    '1 to 8': 'Go to a section',
    '/': 'Filter the table',
    'j, k': 'Go to the next or the previous row',
    'Enter': 'Open the row; in a filter, go to the first row',
    'Escape': 'Close a dialog',
    '?': 'Show these keys',
  });
  showDialog('Keys', list);
}

export function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  const typing = event.target.matches('input, select');
  const target = typing ? event.key === 'Enter' && rowLinks(event.target.closest('section') || document)[0] : targetOf(event.key);
  if (target) {
    target.focus();
    if (target.closest('nav')) target.click();
  } else if (!typing && event.key === '?') {
    showKeys();
  } else {
    return;
  }
  event.preventDefault();
}

function targetOf(key) {
  if (/^[1-9]$/.test(key)) return document.querySelectorAll('nav a')[key - 1];
  if (key === '/') return document.querySelector('main input[type=search]');
  if (key !== 'j' && key !== 'k') return null;
  const links = rowLinks(document);
  const at = links.findIndex(link => link.closest('tr').contains(document.activeElement));
  return links[at < 0 ? 0 : at + (key === 'j' ? 1 : -1)];
}

const rowLinks = parent => [...parent.querySelectorAll('tbody td:first-child a')];
