// The sign-in button. Users sign in as a principal to see and change their namespaces.
import {element, fill} from '../common/dom.js';
import {confirmChange} from './dialog.js';

export function signInButton({namespaces}) {
  function ask() {
    const principal = element('input', {autocomplete: 'username', autofocus: true});
    const secret = element('input', {type: 'password', autocomplete: 'current-password',
      onkeydown: event => event.key === 'Enter' && secret.closest('dialog').querySelector('.danger').click()});
    confirmChange('Sign in', [element('label', {}, 'Principal', principal), element('label', {}, 'Secret', secret)], 'Sign in',
      () => namespaces.signIn(principal.value, secret.value));
  }
  const node = element('button', {onclick: () => namespaces.principal ? namespaces.signOut() : ask()});
  return {node, update: () => fill(node, namespaces.principal ? `Sign out ${namespaces.principal}` : 'Sign in')};
}
