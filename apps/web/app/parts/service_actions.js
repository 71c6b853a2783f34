// The buttons that change a service, each with a confirmation.
import {element, fill} from '../common/dom.js';
import {confirmChange} from './dialog.js';
import {notice} from './widgets.js';

const INSTANCES_MAX = 10000;

export function serviceActions({namespaces}, namespace, name) {
  const answer = notice('muted');
  let service = null;

  // `choice()` returns what the user has entered. A second click with the same choice is sent as a retry.
  function ask(action, verb, content, choice = () => ({})) {
    const id = crypto.getRandomValues(new Uint32Array(4));
    confirmChange(`${action} ${name}?`, content, action, async () => {
      const chosen = choice();
      fill(answer, (await namespaces.change(namespace, verb, {name, ...chosen}, [...id, ...Object.values(chosen)].join('-'))).join('; '));
    });
  }

  function askToScale() {
    const count = element('input', {type: 'number', required: true, min: 0, max: INSTANCES_MAX, value: service.wanted,
      autofocus: true, onfocus: () => count.select()});
    ask('Scale', 'scale', element('label', {}, 'Instances', count), () => {
      if (!count.validity.valid) throw new Error(`Instances: expected a whole number from 0 to ${INSTANCES_MAX}`);
      return {instances: Number(count.value)};
    });
  }

  function askToRollBack() {
    const versions = element('select', {}, element('option', {value: ''}, 'The last good one'),
      service.history.filter(one => one.version !== service.version).reverse()
        .map(one => element('option', {value: one.version}, `${one.version} (${one.outcome})`)));
    ask('Roll back', 'rollback', element('label', {}, 'Version', versions), () => versions.value ? {version: Number(versions.value)} : {});
  }

  const buttonFor = (action, verb, text) => element('button', {onclick: () => ask(action, verb, element('p', {}, text))}, action);
  const promote = buttonFor('Promote', 'promote', 'All instances are replaced by the version of the canary.');
  const scale = element('button', {onclick: askToScale}, 'Scale');
  const restart = buttonFor('Restart', 'restart', 'The instances are replaced as in an update. An image keeps its digest.');
  const run = buttonFor('Run', 'restart', 'The job runs now, and then the jobs that follow it.');
  const rollBack = element('button', {class: 'danger', onclick: askToRollBack}, 'Roll back');
  return {
    nodes: [promote, scale, restart, run, rollBack],
    answer,
    // `changeable` is the service, if the user may change it.
    update(changeable) {
      service = changeable;
      const isUp = service && !['stopping', 'down'].includes(service.state);
      scale.hidden = restart.hidden = !isUp || service.job;
      promote.hidden = !isUp || service.state !== 'canary';
      run.hidden = !isUp || !service.job || service.state === 'running';
      rollBack.hidden = scale.hidden || service.history.length < 2;
    },
  };
}
