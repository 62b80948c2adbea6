// Builds elements. Texts only ever become text nodes, so data cannot turn into markup.

const EVENTS = ['onclick', 'onsubmit', 'oninput', 'onchange', 'onclose'];

const builders = namespace => new Proxy({}, {
  get: (_, tag) => (...parts) => {
    const element = document.createElementNS(namespace, tag);
    for (const [name, value] of Object.entries(parts[0]?.constructor === Object ? parts.shift() : {})) {
      if (EVENTS.includes(name)) element[name] = value;
      else if (value !== false && value != null) element.setAttribute(name, value);
    }
    element.append(...nodesOf(parts));
    return element;
  },
});

/** `html.p({ class: 'quiet' }, 'text', child)`. The attributes are optional. Children that are false or null are left out. */
export const html = builders('http://www.w3.org/1999/xhtml');
export const svg = builders('http://www.w3.org/2000/svg');

// An empty text keeps the place of a child that is left out. Otherwise its siblings would be replaced, and lose the focus, when it appears.
const nodesOf = parts => parts.flat(Infinity).map(part => part instanceof Node ? part : new Text(part === false ? '' : part ?? ''));

/** Makes the parent's content equal to the given one. It keeps existing elements, so that focus, selection and typed text survive. */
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
  old.getAttributeNames().filter(name => name !== 'open' && !wanted.hasAttribute(name)).forEach(name => old.removeAttribute(name));
  for (const { name, value } of [...wanted.attributes].filter(({ name, value }) => old.getAttribute(name) !== value)) {
    old.setAttribute(name, value);
    if (name === 'value') old.value = value;
  }
  EVENTS.forEach(name => old[name] = wanted[name]);
  show(old, [...wanted.childNodes]);
}

export const button = (text, onclick, more) => html.button({ type: 'button', onclick, ...more }, text);
/** A button in a list. If another subject takes its row, the button is replaced and loses the focus. */
export const action = (text, subject, onclick) => button(text, onclick, { 'aria-label': `${text} ${subject}` });
/** Shows a refusal in the place of one part of a screen, so that the other parts stay usable. */
export const orProblem = part => part.catch(error => error.status && error.status !== 401 ? html.p({ class: 'failure' }, error.message) : Promise.reject(error));
export const note = (...text) => html.p({ class: 'quiet' }, text);
export const marked = (kind, ...text) => html.span({ class: kind }, text);
export const field = (text, name, more) => html.label(text, ' ', html.input({ name, autocomplete: 'off', ...more }));
export const choice = (text, name, values, chosen, more) =>
  html.label(text, ' ', html.select({ name, ...more }, values.map(value => html.option({ selected: value === chosen }, value))));

export function table(headings, rows, ifEmpty) {
  return rows.length === 0 ? note(ifEmpty) : html.table(html.thead(html.tr(headings.map(heading => html.th(heading)))),
    html.tbody(rows.map(cells => html.tr(cells.map((cell, i) => html.td({ 'data-label': headings[i] }, cell))))));
}

/** A form that passes its values to `submit`, and never navigates. */
export function form(submit, ...content) {
  return html.form({
    onsubmit: event => {
      event.preventDefault();
      submit(Object.fromEntries(new FormData(event.target)));
    },
  }, content);
}

/** Asks before an action. If the action fails, the dialog stays open and shows the error's message and `content`. */
export function ask(title, verb, work, ...content) {
  const status = html.div({ role: 'status' });
  let isWorking = false;
  const submit = async values => {
    if (isWorking) return;
    isWorking = true;
    show(status, note('Working… Closing this dialog does not stop the action.'));
    try {
      await work(values);
      dialog.close();
      dispatchEvent(new Event('changed'));
    } catch (error) {
      show(status, html.p({ class: 'failure' }, error.message), error.content);
      if (!dialog.open) open();
    }
    isWorking = false;
  };
  const close = button('Close', () => dialog.close());
  const dialog = html.dialog({ 'aria-label': title, onclose: () => dialog.remove() },
    form(submit, html.h2(title), content, status, html.div({ class: 'row' }, html.button(verb), close)));
  close.autofocus = !dialog.querySelector('label'); // Otherwise a doubled Enter would confirm the action.
  const open = () => document.body.appendChild(dialog).showModal();
  open();
}
