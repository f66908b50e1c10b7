import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { checkXmlLimits } from '../../../cib/xml/limits.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { PlacedDraft } from '../../../lib/editing/objects.js';
import { normalized, objectsOf, topmost } from '../../../lib/editing/objects.js';
import { revise } from '../../../lib/editing/workspace/revise.js';
import type { Workspace } from '../../../lib/editing/workspace/workspace.js';
import type { Session } from '../../session.js';
import { readText } from '../../syntax/read.js';
import { selectShown } from './selection.js';
import { shownText } from './show.js';
import { xmlOf } from './xml.js';

/** A part of the configuration as editable text. */
export interface Excerpt {
  readonly text: string;
  readonly xml: boolean;
  /** Stage the edited text. @throws CibError with line and column */
  take(changed: string): void;
}

/** @param words selectors, optionally preceded by `xml` */
export async function excerptOf(session: Session, workspace: Workspace, words: readonly string[]): Promise<Excerpt> {
  const xml = words[0] === 'xml';
  const selectors = xml ? words.slice(1) : words;
  const context = await session.parseContextOf(workspace);
  const text = xml ? xmlOf(workspace, selectors) : await shownText(session, workspace, selectors);
  const draftsOf = (version: string) => (xml ? draftsOfXml(version) : readText(version, context));
  return {
    text,
    xml,
    take(changed) {
      const drafts = draftsOf(changed);
      if (selectors.length === 0) refuseEmpty(session, drafts, 'the edited text');
      const remarks = revise(
        workspace,
        () => draftsOrEmpty(() => draftsOf(text)),
        drafts,
        selectShown(workspace, selectors),
      );
      for (const remark of remarks) session.say('info', remark);
    },
  };
}

/** Ignore parse errors in the original text: the user may be editing the configuration to repair them. */
function draftsOrEmpty(read: () => PlacedDraft[]): PlacedDraft[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof CibError) return [];
    throw error;
  }
}

function parseXmlAt(text: string, place: CibError['place']): Element {
  try {
    checkXmlLimits(text);
    return parseXml(text);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new CibError(error.code, error.message, { ...error.place, ...place }, error.details);
  }
}

/** The top-level objects in a CIB's XML, with their members nested. @throws CibError if the root is not `cib` */
export function draftsOfXml(text: string, place: CibError['place'] = {}): PlacedDraft[] {
  const root = parseXmlAt(text, place);
  if (root.name !== 'cib') throw new CibError('EINVAL', 'not a CIB', place);
  const objects = objectsOf(normalized(root)).filter(({ element }) => topmost(element) === element);
  return objects.map(({ kind, element }) => {
    const { line } = element;
    const copy: Element = element.clone();
    copy.parent = null;
    return { kind, element: copy, line };
  });
}

/** A failed export or filter leaves empty input, which must not delete the configuration. */
export function refuseEmpty({ options }: Session, drafts: readonly PlacedDraft[], source: string): void {
  if (drafts.length > 0 || options.force) return;
  const name = source === '-' ? 'standard input' : source;
  throw new CibError('EINVAL', `${name} has no statements; to delete the configuration, run crm with --force`);
}
