import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describePatchset } from '../../../cib/patch/describe.js';
import { diff } from '../../../cib/patch/diff.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { InstalledScheduler } from '../../clients/cib/capabilities.js';
import { configuredSecrets } from '../../command/crm-conf.js';
import { withTemporaryDirectory } from '../../os/fs/temporary.js';
import { maskedPatch } from '../secrets/objects.js';
import type { Impact } from './impact.js';
import { predict } from './predict.js';

export interface Preview {
  /** The CIB after the edit. */
  readonly cib: Element;
  /** Lines that describe the patchset; empty if nothing changes. */
  readonly changes: readonly string[];
  readonly impact: Impact;
}

/**
 * Run an edit on a private temporary copy of a CIB and report what it did. The edit never sees the original.
 * @param base a whole CIB, with status
 */
export async function preview(
  base: Element,
  now: number,
  edit: (file: string) => Promise<void>,
  installed?: InstalledScheduler,
): Promise<Preview> {
  const cib = await editedCopy(base, edit);
  const { changes } = diff(base, cib, { ignoreVersion: true });
  if (changes.length === 0) return { cib, changes: [], impact: { effects: [], interrupts: false } };
  return {
    cib,
    changes: describePatchset(maskedPatch({ changes }, configuredSecrets())),
    impact: await predict(base, cib, now, installed),
  };
}

/** A CIB after an edit of its private temporary copy. */
export async function editedCopy(base: Element, edit: (file: string) => Promise<void>): Promise<Element> {
  return withTemporaryDirectory('preview-', async (directory) => {
    const file = join(directory, 'cib.xml');
    writeFileSync(file, serializePretty(base), { mode: 0o600 });
    await edit(file);
    return parseXml(readFileSync(file, 'utf8'));
  });
}
