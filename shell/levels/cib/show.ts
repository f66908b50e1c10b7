import { describePatchset } from '../../../cib/patch/describe.js';
import { diff } from '../../../cib/patch/diff.js';
import type { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { configurationAt } from '../../../lib/editing/journal.js';
import { maskedPatch } from '../../../lib/editing/objects.js';
import { list, text } from '../../answer/shape.js';
import { type Grammar, optional, sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { planOf, planText } from '../../plan/plan.js';
import type { Session } from '../../session.js';
import { ConfigurationPrinter, showAll } from '../../syntax/printer.js';
import {
  CONFIGURATION,
  type DescribedConfiguration,
  definitions,
  describeCib,
  describeObjects,
} from '../description.js';
import { wholeCib } from '../schedule.js';
import { secretNames } from '../secrets.js';
import { journalOf } from './log.js';
import { crmShadow } from './shadow.js';
import { commitPreview } from './status.js';

const REVISION = free('<revision>');
const XML: Grammar<string | undefined> = { usage: '[xml]', read: (reader) => reader.keyword('xml') };

export const SHOW = command({
  name: 'show',
  summary: 'Show the configuration as it was at a revision',
  help: 'In crm syntax, or in XML after `xml`. `log` lists the revisions. Defaults to the current configuration.',
  examples: ['show 0.12.0', 'show xml 0.12.0'],
  grammar: sequence({ xml: XML, revision: optional(word(REVISION)) }),
  async run({ xml, revision }, session): Promise<{ value: string | DescribedConfiguration }> {
    const cib = revision === undefined ? await wholeCib(session) : await cibAtRevision(session, revision);
    const secret = await secretNames(session);
    // The XML is not masked: cibadmin would store the masks.
    const text = () => (xml ? serializePretty(cib) : showAll(cib, secret));
    if (!session.answer) return { value: text() };
    if (xml) return { value: describeCib(cib, text()) };
    const printer = new ConfigurationPrinter(cib, secret);
    return { value: describeObjects(printer, printer.sorted(), secret) };
  },
  output: CONFIGURATION,
  render: { xml: (value) => (typeof value === 'string' ? [] : definitions(value)) },
});

const cibAtRevision = async (session: Session, revision: string): Promise<Element> =>
  configurationAt(await journalOf(session), revision);

export const DIFF = command({
  name: 'diff',
  summary: 'Compare two revisions, or the current shadow copy with the cluster',
  help:
    'With one revision, shows the changes since then. With none, a terminal shows what committing the shadow copy ' +
    'in use would change, in crm syntax; a pipe gets the XML differences between the cluster and the copy.',
  examples: ['diff', 'diff 0.12.0', 'diff 0.12.0 0.15.0'],
  grammar: sequence({ from: optional(word(REVISION)), to: optional(word(REVISION)) }),
  async run({ from, to }, session) {
    if (from === undefined) {
      const text = await (session.isOnTerminal
        ? commitPreview(session)
        : crmShadow(session, ['--diff'], 'there is no shadow copy to compare'));
      return { value: text.split('\n').slice(0, -1) };
    }
    const client = await journalOf(session);
    const before = await configurationAt(client, from);
    const after = to === undefined ? withoutStatus(await wholeCib(session)) : await configurationAt(client, to);
    if (session.isOnTerminal) {
      const text = planText(await planOf(before, after, await secretNames(session)), session.console.paint);
      return { value: text.split('\n').slice(0, -1) };
    }
    const patch = diff(before, after, { ignoreVersion: true });
    return { value: describePatchset(maskedPatch(patch, await secretNames(session))) };
  },
  output: list('line', text(), 'Lines that describe the patchset'),
});

function withoutStatus(cib: Element): Element {
  for (const element of cib.elements('status')) element.children.length = 0;
  return cib;
}
