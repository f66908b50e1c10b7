/** The mark by which an exported file names its base. */
import { createHash, randomUUID } from 'node:crypto';
import { maskedCopy, namesIn, type Reading } from '../../../cib/options/secrets.js';
import { clusterOptions } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { PREVIOUS_READING } from '../../os/previous-release.js';

export interface Mark {
  /** `ADMIN_EPOCH.EPOCH` */
  readonly revision: string;
  /** The digests of the cluster's name, of its configuration, and of the place that the file was written to. */
  readonly id: string;
}

const MARK = /exported at (\d+\.\d+) as ([0-9a-f]{6}-[0-9a-f]{12}-[0-9a-f]{8})/g;
const MARK_LINE = new RegExp(`^[ \\t]*# ${MARK.source}[ \\t]*$`, 'gm');
/** Release 0.9.0 wrote only the revision. */
const IN_ROOT = / \(exported at [^)"]*\)/;

const digest = (value: unknown, length: number): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, length);

/** A revision that is rebuilt from the journal can have its attributes in another order. */
const contentOf = (element: Element): unknown[] => [
  element.name,
  element.attributes().map(String).sort(),
  element.elements().map(contentOf),
];

const clusterDigest = (cib: Element): string => digest(clusterOptions(cib).usual('cluster-name') ?? '', 6);

function contentDigest(cib: Element, reading?: Reading): string {
  const masked = cib.elements('configuration').map((each) => contentOf(maskedCopy(each, namesIn(reading), reading)));
  return `${clusterDigest(cib)}-${digest(masked, 12)}`;
}

export const markFor = (cib: Element, place: string | undefined): Mark => ({
  revision: `${cib.get('admin_epoch') ?? 0}.${cib.get('epoch') ?? 0}`,
  id: `${contentDigest(cib)}-${digest([place ?? randomUUID(), cib.get('epoch')], 8)}`,
});

export const isOfCluster = ({ id }: Mark, cib: Element): boolean => id.startsWith(clusterDigest(cib));

export const isOfContent = ({ id }: Mark, cib: Element): boolean =>
  id.startsWith(contentDigest(cib)) || id.startsWith(contentDigest(cib, PREVIOUS_READING));

/** Undefined also for a text that was put together from several exports. */
export function markIn(text: string): Mark | undefined {
  const [first, ...others] = text.matchAll(MARK);
  if (!first || others.some(([each]) => each !== first[0])) return undefined;
  return { revision: first[1] as string, id: first[2] as string };
}

/**
 * A comment after the last statement or the root element belongs to no object, so no program stores it.
 * @param form `root` uses `update-client` instead, which the tools keep when they rewrite a CIB file
 */
export function withMark(text: string, { revision, id }: Mark, form: 'crm' | 'xml' | 'root'): string {
  const mark = `exported at ${revision} as ${id}`;
  if (form !== 'root') return form === 'crm' ? `${text}# ${mark}\n` : `${text}<!-- ${mark} -->\n`;
  return text.replace(
    /^(<cib [^>]*?\bupdate-client=")([^"]*)/,
    (_, start: string, client: string) => `${start}${unmarkedClient(client)} (${mark})`,
  );
}

/** A statement that was appended would take the mark as its comment. The lines keep their numbers. */
export const withoutMark = (text: string): string => text.replace(MARK_LINE, '');

export const unmarkedClient = (client: string): string => client.replace(IN_ROOT, '');
