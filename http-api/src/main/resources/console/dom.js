// Builds elements. Texts only ever become text nodes, so data cannot turn into markup.

/** These are set on the element itself. `model` is the data of a custom element. */
const PROPERTIES = ['onclick', 'onsubmit', 'oninput', 'onchange', 'onclose', 'model'];

/** @typedef {Node | string | number | false | null | undefined | Content[]} Content */

const builders = namespace => new Proxy({}, {
  get: (_, tag) => (...parts) => {
    const element = document.createElementNS(namespace, tag);
    for (const [name, value] of Object.entries(parts[0]?.constructor === Object ? parts.shift() : {})) {
      if (PROPERTIES.includes(name)) element[name] = value;
      else if (value !== false && value != null) setAttribute(element, name, value);
    }
    element.append(...nodesOf(parts));
    return element;
  },
});

/** `html.p({ class: 'quiet' }, 'text', child)`. Attributes are optional. Children that are false or null are left out. */
export const html = builders('http://www.w3.org/1999/xhtml');
export const svg = builders('http://www.w3.org/2000/svg');

/** Joins the names of classes, and leaves out those that are false. */
export const classes = (...names) => names.filter(Boolean).join(' ');

/** The security policy blocks the attribute `style`, but not the element's object of that name. */
function setAttribute(element, name, value) {
  if (name === 'style') element.style.cssText = value;
  else element.setAttribute(name, value);
}

// An empty text keeps the place of a child that is left out. Otherwise its siblings would be replaced, and lose the
// focus, when it appears.
const nodesOf = parts => parts.flat(Infinity)
  .map(part => part instanceof Node ? part : new Text(part === false ? '' : part ?? ''));

/** Makes the parent's content equal to the given one. Elements stay, so that focus, selection and typed text survive. */
export function show(parent, ...content) {
  const wanted = nodesOf(content);
  wanted.forEach((node, i) => {
    const old = parent.childNodes[i];
    if (!old) parent.append(node);
    else if (old.nodeName !== node.nodeName || old.ariaLabel !== node.ariaLabel) old.replaceWith(node);
    else if (old instanceof Element) update(old, node);
    else if (old.data !== node.data) old.data = node.data;
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

function update(old, wanted) {
  for (const name of old.getAttributeNames()) {
    if (name !== 'open' && !wanted.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const { name, value } of wanted.attributes) {
    if (old.getAttribute(name) === value) continue;
    setAttribute(old, name, value);
    if (name === 'value') old.value = value;
  }
  PROPERTIES.forEach(name => old[name] = wanted[name]);
  const drawsItself = wanted.model !== undefined;
  if (!drawsItself) show(old, [...wanted.childNodes]);
}
