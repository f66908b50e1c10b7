/** Where the cluster keeps its CIB. */
export const CIB_DIRECTORY = '/var/lib/pacemaker/cib';

/**
 * The CIB directory's files: `cib.xml` with its digest in `cib.xml.sig`, and older ones as backups `cib-N.raw` with
 * `cib-N.raw.sig`, where `cib.last` holds the number of the next backup.
 */
export const CIB_FILE = 'cib.xml';
export const SERIES_FILE = 'cib.last';

/** The number of backups, after which the oldest is replaced. */
export const MAX_BACKUPS = 100;

export const signatureOf = (file: string): string => `${file}.sig`;
export const backupName = (number: number): string => `cib-${number}.raw`;

/** The number of the next backup; 0 if the series file is invalid. */
export function readSeries(text: string): number {
  const number = Number.parseInt(text, 10);
  return number >= 0 && number < MAX_BACKUPS ? number : 0;
}

export const nextInSeries = (number: number): number => (number + 1) % MAX_BACKUPS;

/** @param next the number of the next backup */
export function backupsNewestFirst(names: readonly string[], next: number): string[] {
  const age = (name: string) => (next - 1 - Number(/^cib-(\d+)\.raw$/.exec(name)?.[1]) + 2 * MAX_BACKUPS) % MAX_BACKUPS;
  return names.filter((name) => /^cib-\d{1,2}\.raw$/.test(name)).sort((a, b) => age(a) - age(b));
}

/**
 * Remove the indentation of pretty-printed XML. Outside comments and CDATA every line break is formatting, because
 * those in attribute values are escaped.
 */
export function unindent(text: string): string {
  if (!text.includes('<!')) return text.replace(/\n */g, '').replace(/^ +/, '');
  return text.replace(/(<!--[\s\S]*?-->|<!\[CDATA\[[\s\S]*?\]\]>)|(?:^|\n) */g, '$1');
}
