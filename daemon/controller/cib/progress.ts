import { VERSION_ATTRIBUTES } from '../../../cib/patch/patchset.js';
import type { Element } from '../../../cib/xml/element.js';

/**
 * How far this controller has been told of the CIB's changes. An answer and what is told right after it
 * arrive together where the machine is busy or the CIB large: only versions say what is in the answer.
 */
export class CibProgress {
  private told: string | undefined;

  /** @param patch the change that was told of last */
  note(patch: Element): void {
    const target = patch.child('version')?.child('target');
    this.told = target && VERSION_ATTRIBUTES.map((name) => target.get(name)).join('.');
  }

  /** Is all that was told of in this text of a CIB? */
  isIn(text: string): boolean {
    const tag = text.slice(0, text.indexOf('>'));
    const version = VERSION_ATTRIBUTES.map((name) => new RegExp(` ${name}="(\\d+)"`).exec(tag)?.[1]);
    return this.told === undefined || this.told === version.join('.');
  }
}
