import { VERSION_ATTRIBUTES } from '../../../cib/patch/patchset.js';
import type { Element } from '../../../cib/xml/element.js';

/**
 * The CIB version of the last change notification. On a busy machine a reply and the next notification arrive
 * together, so only the versions show which changes the reply contains.
 */
export class CibProgress {
  private notified: string | undefined;

  /** @param patch the patchset of the latest notification */
  note(patch: Element): void {
    const target = patch.child('version')?.child('target');
    this.notified = target && VERSION_ATTRIBUTES.map((name) => target.get(name)).join('.');
  }

  /** Whether a serialised CIB contains all notified changes. */
  isIncludedIn(text: string): boolean {
    const tag = text.slice(0, text.indexOf('>'));
    const version = VERSION_ATTRIBUTES.map((name) => new RegExp(` ${name}="(\\d+)"`).exec(tag)?.[1]);
    return this.notified === undefined || this.notified === version.join('.');
  }
}
