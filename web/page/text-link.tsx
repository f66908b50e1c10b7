import { FileCode } from 'lucide-preact';
import type { Action } from '../queries/rights.js';
import type { Opening } from './editor/codemirror.js';
import { useMay } from './rights.js';
import { linkTo } from './route.js';

/** It is not part of the address, so that neither a reload nor a link from elsewhere adds text. */
let opening: Opening | undefined;

export function openEditor(at: Opening): void {
  opening = at;
  location.hash = '#/configuration';
}

export function takeOpening(): Opening | undefined {
  const taken = opening;
  opening = undefined;
  return taken;
}

interface Props {
  readonly id?: string;
  /** The place in the whole configuration. */
  readonly at?: RegExp;
  readonly action?: Action;
}

/** A link to the editor, for one object or the whole configuration. Its label says whether the user may also edit. */
export function TextLink({ id, at, action = 'change' }: Props) {
  const may = useMay();
  return (
    <a
      class="button quiet"
      href={id === undefined ? '#/configuration' : linkTo('configuration', id)}
      onClick={() => (opening = at)}
    >
      <FileCode />
      {may(action) ? 'Edit as text' : 'View as text'}
    </a>
  );
}

/** An object's id, linked to its text. */
export function ObjectLink({ id }: { readonly id: string }) {
  return <a href={linkTo('configuration', id)}>{id}</a>;
}
