/** What an operator does to the CIB directory of a stopped node. */
import { diskDigest } from '../../cib/digest/digest.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serializePretty } from '../../cib/xml/serialize.js';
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

export const cibFileOf = (disk: Disk): string => String(disk.get(FILE));

function addResource(cib: Element, id: string): Element {
  cib
    .child('configuration')!
    .child('resources')!
    .append(new Element('primitive', { id, class: 'ocf', provider: 'test', type: 'Dummy' }));
  return cib;
}

/** As with `CIB_file`: the tool reads the journal too, raises the epoch, keeps a backup and signs the file. */
export async function editWithTool(disk: Disk, id: string): Promise<Disk> {
  const files = disk.files({ turn: async () => {}, failure: () => undefined });
  const cib = addResource((await peek(files, DIRECTORY)) ?? parseXml(cibFileOf(disk)), id);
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
