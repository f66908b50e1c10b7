/** What an operator does to the CIB directory of a stopped node. */
import { diskDigest } from '../../cib/digest/digest.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import { loadEditMerge } from '../../daemon/cib/late-edit.js';
import { peek } from '../../lib/store/recovery.js';
import { Disk } from '../daemon/cib/disk.js';

const DIRECTORY = '/var/lib/pacemaker/cib';
const FILE = `${DIRECTORY}/cib.xml`;
const SIGNATURE = `${FILE}.sig`;

/** A copy of a disk, without the files whose names match. */
export function without(disk: Disk, names: RegExp): Disk {
  const copy = new Disk();
  for (const path of disk.paths) if (!names.test(path.slice(DIRECTORY.length + 1))) copy.put(path, disk.get(path)!);
  return copy;
}

export const copyOf = (disk: Disk): Disk => without(disk, /^$/);

export const hasJournal = (disk: Disk): boolean => [...disk.paths].some((path) => path.includes('/journal-'));

export const cibFileOf = (disk: Disk): string => String(disk.get(FILE));

function addResource(cib: Element, id: string): Element {
  cib
    .child('configuration')!
    .child('resources')!
    .append(new Element('primitive', { id, class: 'ocf', provider: 'test', type: 'Dummy' }));
  return cib;
}

export const editWithTool = (disk: Disk, id: string): Promise<Disk> =>
  changeWithTool(disk, (cib) => addResource(cib, id));

/** As with `CIB_file`: the tool reads the journal too, raises the epoch, keeps a backup and signs the file. */
async function changeWithTool(disk: Disk, change: (cib: Element) => Element): Promise<Disk> {
  // The daemon loads this when it starts on an edit, and virtual time does not wait for an import.
  await loadEditMerge();
  const files = disk.files({ turn: async () => {}, failure: () => undefined });
  const cib = change((await peek(files, DIRECTORY)) ?? parseXml(cibFileOf(disk)));
  cib.child('status')?.remove();
  cib.set('epoch', `${Number(cib.get('epoch')) + 1}`).set('num_updates', '0');
  const edited = copyOf(disk);
  const number = Number(disk.get(`${DIRECTORY}/cib.last`) ?? 0);
  edited.put(`${DIRECTORY}/cib-${number}.raw`, cibFileOf(disk));
  edited.put(`${DIRECTORY}/cib-${number}.raw.sig`, diskDigest(parseXml(cibFileOf(disk))));
  edited.put(`${DIRECTORY}/cib.last`, `${number + 1}`);
  edited.put(FILE, serializePretty(cib));
  edited.put(SIGNATURE, diskDigest(cib));
  return edited;
}

/** As in an editor: the epoch stays, and the operator deletes the signature. */
export function editByHand(disk: Disk, id: string): Disk {
  const edited = without(disk, /^cib\.xml\.sig$/);
  edited.put(FILE, serializePretty(addResource(parseXml(cibFileOf(disk)), id)));
  return edited;
}

/** Replace `cib.xml`, and delete its signature. */
export function restoreFile(disk: Disk, text: string, keepsJournal: boolean): Disk {
  const restored = without(disk, keepsJournal ? /^cib\.xml\.sig$/ : /^(?:cib\.xml\.sig$|base-|journal-|synced-)/);
  restored.put(FILE, text);
  return restored;
}

function addOptions(cib: Element, id: string): Element {
  cib.child('configuration')!.child('crm_config')!.append(new Element('cluster_property_set', { id }));
  return cib;
}

const raise = (cib: Element, name: string): Element => cib.set(name, `${Number(cib.get(name)) + 1}`);

/**
 * @param live the running cluster's CIB
 * @param id of the option set that the edit adds
 */
export type OfflineEdit = (disk: Disk, live: string, id: string) => Promise<Disk>;

export const plainEdit: OfflineEdit = (disk, _, id) => changeWithTool(disk, (cib) => addOptions(cib, id));

/** The edits whose file beats the configuration of a running cluster. */
export const WINNING_EDITS: Readonly<Record<string, OfflineEdit>> = {
  'a higher admin_epoch': (disk, _, id) => changeWithTool(disk, (cib) => raise(addOptions(cib, id), 'admin_epoch')),
  'an edited copy in a wiped directory': async (_, live, id) =>
    restoreFile(new Disk(), serializePretty(raise(addOptions(parseXml(live), id), 'epoch')), false),
};
