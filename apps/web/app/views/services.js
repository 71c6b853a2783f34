// All services: those of namespaces as `meseta ps` has them, and the tasks of other schedulers.
import {element, fill} from '../common/dom.js';
import {followOtherServices} from '../data/other_services.js';
import {serviceTable, unknownWaits} from '../parts/service_table.js';
import {signInButton} from '../parts/sign_in.js';
import {badge, frameworkLink, heading, link, muted, stack, table} from '../parts/widgets.js';

function problemsOf({namespace, problems, unknown_instances: instances, unknown_volumes: volumes}) {
  return [
    ...problems,
    instances.length > 0 && `unknown instances: ${instances.map(one => one.task).join(', ')}`,
    volumes.length > 0 && `unknown volumes: ${volumes.map(one => `${one.id} on ${one.hostname}`).join(', ')}`,
  ].filter(Boolean).map(text => `${namespace}: ${text}`);
}

export function services(app) {
  const {cluster, namespaces} = app;
  const signIn = signInButton(app);
  const otherServices = followOtherServices(app);
  const problems = stack();
  const list = serviceTable({title: 'Services and jobs',
    empty: 'No namespace that you may see has any. Start some with: meseta up FILE --namespace NAME'});
  const others = table({title: 'Services of other schedulers', key: service => service.key, sort: 'Service', columns: [
    {title: 'Service', value: service => service.name, cell: service => link(service.name, 'services', service.owner.id, service.name)},
    {title: 'Framework', minor: true, value: service => service.owner.name, cell: service => frameworkLink(cluster, service.owner.id)},
    {title: 'Launched', number: true, minor: true, value: service => service.launched},
    {title: 'Healthy', number: true, value: service => service.healthy},
    {title: 'Versions', minor: true, value: service => service.versions.join(', ')},
    {title: 'Recent failure', cell: ({failed}) => failed && [badge(failed.state), ` ${failed.message}`]},
  ]});
  others.node.append(muted('The master knows only their tasks. For the services of a folder, meseta ps has the states and what waits.'));
  return {
    title: 'Services',
    node: stack(heading('Services', signIn.node), problems, list.node, others.node),
    update() {
      signIn.update();
      fill(problems, [namespaces.problem, ...namespaces.all.flatMap(problemsOf), unknownWaits(app)].filter(Boolean)
        .map(text => element('p', {class: 'notice warn'}, text)));
      problems.hidden = !problems.firstChild;
      list.show(namespaces.services);
      others.show(otherServices());
      others.node.hidden = others.rows.length === 0;
      list.node.hidden = !namespaces.known || (list.rows.length === 0 && !others.node.hidden);
    },
  };
}
