// All elements are created here, never parsed from HTML, so text from users is always shown as plain text.

// Properties named onX are listeners. Values and children that are false or undefined are left out.
export function element(tag, properties = {}, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (name.startsWith('on')) node.addEventListener(name.slice(2), value);
    else if (name === 'style') Object.assign(node.style, value);
    else if (value !== undefined && value !== false) node.setAttribute(name, value === true ? '' : value);
  }
  node.append(...nodesOf(children));
  return node;
}

// Replaces only the children that differ, so that focus and selection in the others stay.
export function fill(parent, ...children) {
  const nodes = nodesOf(children);
  nodes.forEach((node, index) => {
    const old = parent.childNodes[index];
    if (!old) parent.append(node);
    else if (!old.isEqualNode(node)) old.replaceWith(node);
  });
  while (parent.childNodes.length > nodes.length) parent.lastChild.remove();
}

function nodesOf(children) {
  return children.flat(Infinity)
    .filter(child => child !== undefined && child !== false && child !== '')
    .map(child => child instanceof Node ? child : document.createTextNode(child));
}
