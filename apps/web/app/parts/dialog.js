// Dialogs. They keep the focus while they are open, and Escape closes them.
import {element, fill} from '../common/dom.js';
import {notice, stack} from './widgets.js';

// Unless a field has `autofocus`, the close button gets the focus first, so that Enter changes nothing.
export function showDialog(title, content, {close = 'Close', buttons = []} = {}) {
  const dialog = element('dialog', {'aria-label': title, onclose: () => dialog.remove()}, stack(
    element('h2', {}, title), content,
    element('div', {class: 'row'}, element('button', {autofocus: true, onclick: () => dialog.close()}, close), buttons)));
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

// Calls `change` if the reader confirms, or presses Enter in a field. If that throws, the dialog stays open with the reason.
export function confirmChange(title, content, action, change) {
  const problem = notice();
  const button = element('button', {class: 'danger', onclick: async () => {
    button.disabled = true;
    try {
      await change();
      dialog.close();
    } catch (error) {
      fill(problem, error.message);
      button.disabled = false;
    }
  }}, action);
  const dialog = showDialog(title, [content, problem], {close: 'Cancel', buttons: [button]});
  dialog.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || !event.target.matches('input') || event.isComposing) return;
    event.preventDefault();
    if (!event.repeat) button.click(); // The key that has opened the dialog can still be down.
  });
}
