import { isDroppedName } from '../../../cib/document/dropped.js';
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { describePatchset } from '../../../cib/patch/describe.js';
import { diff } from '../../../cib/patch/diff.js';
import type { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import {
  configurationAt,
  droppedConfiguration,
  type Journal,
  readJournal,
  renamesAcross,
} from '../../../lib/editing/journal.js';
import { maskedPatch } from '../../../lib/editing/objects.js';
import { list, text } from '../../answer/shape.js';
import { type Grammar, optional, sequence, word } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { planOf, planText } from '../../plan/plan.js';
import { linesText } from '../../result.js';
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
import { REVISION_OR_TIME, revisionFor, TIME_HELP } from './revision.js';
import { crmShadow, withCluster } from './shadow.js';
import { commitPreview } from './status.js';

const XML: Grammar<string | undefined> = { usage: '[xml]', read: (reader) => reader.keyword('xml') };

export const SHOW = command({
  name: 'show',
  summary: 'Show the configuration as it was at a revision',
  help: `In crm syntax, or in XML after \`xml\`. \`log\` lists the revisions. Defaults to the current configuration. ${TIME_HELP}`,
  examples: ['show 0.12.0', 'show xml 0.12.0'],
  effect: 'reads',
  grammar: sequence({ xml: XML, revision: optional(word(REVISION_OR_TIME)) }),
  async run({ xml, revision }, session): Promise<{ value: string | DescribedConfiguration }> {
    const cib = revision === undefined ? await wholeCib(session) : (await versionAt(session, revision)).cib;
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

interface PastVersion {
  readonly cib: Element;
  readonly journal: Journal;
  /** Absent for a dropped configuration. */
  readonly revision?: string;
}

async function versionAt(session: Session, text: string): Promise<PastVersion> {
  const client = await journalOf(session);
  const journal = await readJournal(client);
  const dropped = isDroppedName(text) ? await droppedConfiguration(client, journal, text) : undefined;
  if (dropped) return { cib: dropped.cib, journal };
  const revision = await revisionFor(session, journal, text);
  return { cib: configurationAt(journal, revision), journal, revision };
}

export const DIFF = command({
  name: 'diff',
  summary: 'Compare two revisions, or the current shadow copy with the cluster',
  help:
    `With one revision, shows the changes since then: in crm syntax, or as a patchset after \`xml\`. ${TIME_HELP}\n\n` +
    'With none, a terminal shows what committing the shadow copy in use would change, in crm syntax. A pipe gets ' +
    'the differences between the two configurations as a patchset, and `xml` adds those of the status. `plan` also ' +
    'shows the actions. To compare a file with the cluster, use `configure apply --plan FILE`.',
  examples: ['diff', 'diff 0.12.0', 'diff 0.12.0 0.15.0', 'diff "1 hour ago"'],
  effect: 'reads',
  grammar: sequence({ xml: XML, from: optional(word(REVISION_OR_TIME)), to: optional(word(REVISION_OR_TIME)) }),
  async run({ xml, from, to }, session) {
    if (from === undefined) return { value: linesIn(await copyDiff(session, xml !== undefined)) };
    const { cib: before, journal, revision } = await versionAt(session, from);
    const end = to === undefined ? undefined : await versionAt(session, to);
    const after = end?.cib ?? withoutStatus(await wholeCib(session));
    const secret = await secretNames(session);
    if (xml || session.answer)
      return { value: describePatchset(maskedPatch(diff(before, after, { ignoreVersion: true }), secret)) };
    const renames =
      revision && (!end || end.revision) ? renamesAcross(end?.journal ?? journal, revision, end?.revision) : [];
    return { value: linesIn(planText(await planOf(before, after, secret, renames), session.console.paint)) };
  },
  output: list('line', text(), 'Lines that describe the patchset'),
});

const linesIn = (text: string): string[] => text.split('\n').slice(0, -1);

async function copyDiff(session: Session, hasStatus: boolean): Promise<string> {
  if (hasStatus || session.answer || !session.env['CIB_shadow'])
    return crmShadow(session, ['--diff'], 'there is no shadow copy to compare');
  if (session.isOnTerminal) return commitPreview(session);
  const [cluster, copy] = [await withCluster(session, queryCib), await wholeCib(session)];
  if (isSameConfiguration(cluster, copy)) return '';
  const patch = diff(withoutStatus(cluster), withoutStatus(copy));
  return linesText(describePatchset(maskedPatch(patch, await secretNames(session))));
}

function withoutStatus(cib: Element): Element {
  for (const element of cib.elements('status')) element.children.length = 0;
  return cib;
}
