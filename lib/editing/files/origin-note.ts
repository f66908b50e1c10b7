/**
 * Release 0.10.0 stores no origins in the journal, but only the text `shadow`. For a file, that is `PLACE#TAG`. The tag
 * is `apply`, `apply-keeping`, or the id of the file's base. Stored journals have this form, and nodes with 0.10.0 need it.
 */

import type { ChangeOrigin } from '../../../cib/operations/request.js';
import { tagOfOrigin } from '../../os/previous-release.js';

const TAGGED_NOTE = /^(?<place>.*)#(?:apply(?<keeping>-keeping)?|(?<base>[0-9a-f-]{28}))$/s;
/** Ends the place of a pipe. */
const PIPE = ':/dev/stdin';

export const placeIn = (note: string): string => TAGGED_NOTE.exec(note)?.groups?.['place'] ?? note;

/** Only a single origin with a tag fits into it. Of others, it has just the place. */
export function noteFor(origins: readonly ChangeOrigin[]): string | undefined {
  const [only, other] = origins;
  const tagged = only && !other ? `${only.place ?? `pipe${PIPE}`}#${tagOfOrigin(only)}` : '';
  return TAGGED_NOTE.test(tagged) ? tagged : origins.find(({ place }) => place)?.place;
}

/** @returns undefined unless the note is that of a file */
export function originInNote(note: string): ChangeOrigin | undefined {
  const { place: noted, keeping, base } = TAGGED_NOTE.exec(note)?.groups ?? {};
  if (noted === undefined) return undefined;
  const place = noted.endsWith(PIPE) ? undefined : noted;
  return base ? { kind: 'load', method: 'push', base, place } : { kind: 'apply', keeps: keeping !== undefined, place };
}
