import { configurationOf } from '../../../cib/merge/configuration.js';
import { CibError, inFile } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';

const FORMAT = 1;

/** What a shadow copy was made from. */
export interface Base {
  /** The copy's edits are its differences from this CIB. */
  readonly cib: Element;
  /** ISO 8601. */
  readonly created: string;
  readonly source: 'cluster' | 'file';
  /** The copy has had edits that were committed or rebased, so it is not a snapshot even if it equals its base. */
  readonly wasEdited: boolean;
  /** The last commit needed confirmation. If it was rolled back, the base is `previous` again. */
  readonly trial?: { readonly revision: string; readonly previous: Element } | undefined;
}

/** The text of a base file. A copy without a base has one too, so that it can replace an older one atomically. */
export function formatBase(base: Base | undefined): string {
  const root = new Element('shadow-base', { format: String(FORMAT) });
  if (base) {
    root.set('created', base.created).set('source', base.source).set('edited', String(base.wasEdited));
    root.append(configurationOf(base.cib));
  }
  if (base?.trial) {
    root.append(new Element('trial', { revision: base.trial.revision }, [configurationOf(base.trial.previous)]));
  }
  return `${serialize(root)}\n`;
}

/** @throws CibError `EPROTONOSUPPORT` if a newer release wrote the file */
export function checkFormat(text: string, file: string): void {
  const format = Number(/<shadow-base\s[^>]*?\bformat="(\d+)"/.exec(text)?.[1] ?? FORMAT);
  if (format <= FORMAT) return;
  const message = `format ${format} is newer than this release supports (${FORMAT}); use a newer release for this shadow copy`;
  throw new CibError('EPROTONOSUPPORT', message, { file });
}

/** @throws CibError if the file is damaged */
export function parseBase(text: string, file: string): Base | undefined {
  const root = inFile(file, () => parseXml(text));
  if (root.name !== 'shadow-base' || root.get('format') !== String(FORMAT)) {
    throw new CibError('bad_xml', `expected <shadow-base format="${FORMAT}">`, { file });
  }
  const cib = root.child('cib');
  if (!cib) return undefined;
  const trial = root.child('trial');
  const previous = trial?.child('cib');
  cib.remove();
  previous?.remove();
  return {
    cib,
    created: root.get('created') ?? '',
    source: root.get('source') === 'file' ? 'file' : 'cluster',
    wasEdited: root.get('edited') === 'true',
    trial: previous && { revision: trial?.get('revision') ?? '', previous },
  };
}
