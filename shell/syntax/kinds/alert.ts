import { Element } from '../../../cib/xml/element.js';
import { ALERT } from '../../../lib/editing/objects.js';
import { FILE, free, oneOf, verbatim } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import { readArguments } from '../arguments.js';
import type { ObjectSyntax } from '../kind.js';
import { ALERT_SETS, wordFor, writeSet } from '../nvset.js';
import { readDescription, readName } from '../option.js';
import { description, type PrintOptions, quoted } from '../text.js';

const SELECTORS = ['nodes', 'fencing', 'resources', 'attributes'];
const CLAUSES = ['attributes', 'meta', 'select', 'to'];

function writeSelect(select: Element): string {
  const words = ['select'];
  for (const selector of select.elements()) {
    if (!selector.name.startsWith('select_')) continue;
    words.push(selector.name.slice('select_'.length));
    if (selector.name !== 'select_attributes') continue;
    words.push('{', ...[...selector.elements('attribute')].map((attribute) => attribute.get('name') ?? ''), '}');
  }
  return words.join(' ');
}

/** Braces separate a recipient's attribute sets from alert-level sets that follow it. */
function writeRecipient(recipient: Element, braces: boolean, printOptions: PrintOptions): string {
  const words = [
    printOptions.paint.value(quoted(recipient.get('value') ?? '')),
    ...description(recipient, printOptions.paint),
  ];
  for (const child of recipient.elements()) {
    const word = wordFor(ALERT_SETS, child.name);
    if (word !== undefined) words.push(writeSet(word, child, printOptions));
  }
  return ['to', ...(braces ? ['{', ...words, '}'] : words)].join(' ');
}

function needsBraces(alert: Element): boolean {
  const names = [...alert.elements()].map(({ name }) => name);
  const after = names.slice(names.indexOf('recipient') + 1);
  return after.includes('instance_attributes') || after.includes('meta_attributes');
}

const isKeyword = (word = ''): boolean => SELECTORS.includes(word) || CLAUSES.includes(word.toLowerCase());

function readSelect(reader: Reader, alert: Element): void {
  let select: Element | undefined;
  reader.expect(oneOf('<selector>', SELECTORS));
  while (reader.next !== undefined && SELECTORS.includes(reader.next)) {
    const name = reader.any(oneOf('<selector>', SELECTORS));
    const hasNames = name === 'attributes' && reader.keyword('{') !== undefined;
    // Before anything but a keyword, `attributes` starts a set of the alert.
    if (name === 'attributes' && !hasNames && !reader.done && !isKeyword(reader.next)) {
      reader.back();
      break;
    }
    select ??= alert.child('select') ?? alert.append(new Element('select'));
    const selector = select.append(new Element(`select_${name}`));
    while (hasNames && !reader.keyword('}')) {
      const attribute = readName(reader, free('<attribute>'));
      selector.append(new Element('attribute', { name: attribute }));
    }
  }
  if (!select) reader.fail('Expected nodes, fencing, resources or attributes [{ <name> ... }] after select');
}

export const ALERT_SYNTAX: ObjectSyntax = {
  kind: ALERT,
  keywords: CLAUSES,
  minArguments: 2,
  write(alert, printOptions) {
    const { paint } = printOptions;
    const path = paint.value(quoted(alert.get('path') ?? ''));
    const parts = [
      `${paint.keyword('alert')} ${paint.id(alert.get('id') ?? '')} ${path}`,
      ...description(alert, paint),
    ];
    const braces = needsBraces(alert);
    for (const child of alert.elements()) {
      const word = wordFor(ALERT_SETS, child.name);
      if (word !== undefined) parts.push(writeSet(word, child, printOptions));
      else if (child.name === 'select') parts.push(writeSelect(child));
      else if (child.name === 'recipient') parts.push(writeRecipient(child, braces, printOptions));
    }
    return parts;
  },
  read(reader, context) {
    const id = readName(reader);
    const alert = new Element('alert', { id, path: reader.need(/(.*)/, 'Expected path', FILE)[0] });
    readDescription(reader, alert);
    let recipients = 0;
    while (!reader.done) {
      const word = reader.keyword(...CLAUSES);
      if (word !== undefined) reader.beginClause();
      if (word === 'select') readSelect(reader, alert);
      else if (word === 'to') {
        const braces = reader.keyword('{') !== undefined;
        const recipient = new Element('recipient', {
          id: `${id}-recipient-${++recipients}`,
          value: reader.any(verbatim('<recipient>')),
        });
        const until = [...CLAUSES, ...(braces ? ['}'] : [])];
        reader.inOneLine(() => {
          readDescription(reader, recipient);
          readArguments(reader, context, recipient, ALERT_SETS, { until });
        });
        if (braces && !reader.keyword('}')) reader.fail('Expected }');
        alert.append(recipient);
      } else if (word !== undefined) {
        reader.back();
        readArguments(reader, context, alert, ALERT_SETS, { until: CLAUSES });
      } else reader.fail('Expected to');
    }
    reader.keyword(...CLAUSES);
    return alert;
  },
};
