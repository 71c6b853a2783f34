// The one box that follows the pointer.
import {element} from '../../app/common/dom.js';

const box = element('div', {id: 'tooltip', role: 'tooltip', hidden: true});

// Each item of `rows` is a label and a value.
export function showTooltip({clientX, clientY}, title, rows) {
  if (!box.isConnected) document.body.append(box);
  box.replaceChildren(element('strong', {}, title),
    element('dl', {}, rows.map(([label, value]) => [element('dt', {}, label), element('dd', {}, value)])));
  box.hidden = false;
  const left = clientX + 16 + box.offsetWidth < innerWidth - 16 ? clientX + 16 : clientX - 16 - box.offsetWidth;
  const top = Math.min(clientY + 16, innerHeight - box.offsetHeight - 8);
  Object.assign(box.style, {left: `${Math.max(0, left)}px`, top: `${Math.max(0, top)}px`});
}

export function hideTooltip() {
  box.hidden = true;
}
