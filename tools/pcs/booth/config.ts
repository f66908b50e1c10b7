/** An entry of booth.conf(5). */
export interface BoothLine {
  readonly key: string;
  readonly value: string;
  /** Options of a ticket. */
  readonly options?: readonly BoothLine[];
}

const GLOBAL = [
  'transport',
  'port',
  'name',
  'authfile',
  'maxtimeskew',
  'site',
  'arbitrator',
  'site-user',
  'site-group',
  'arbitrator-user',
  'arbitrator-group',
  'debug',
  'ticket',
  'enable-authfile',
];

export const TICKET_OPTIONS = [
  'acquire-after',
  'attr-prereq',
  'before-acquire-handler',
  'expire',
  'mode',
  'renewal-freq',
  'retries',
  'timeout',
  'weights',
];

export const isGlobal = (name: string): boolean => GLOBAL.includes(name);

const LINE = /^([\w-]+)\s*=\s*(?:([^'"]+)|'([^']*)'\s*(?:#.*)?|"([^"]*)"\s*(?:#.*)?)$/;

/** @returns the configuration, its global options first, or the lines that cannot be read */
export function parseBooth(text: string): BoothLine[] | { readonly unexpected: readonly string[] } {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  const unexpected = lines.filter((line) => !LINE.test(line));
  if (unexpected.length > 0) return { unexpected };
  const global: BoothLine[] = [];
  const tickets: (BoothLine & { readonly options: BoothLine[] })[] = [];
  for (const line of lines) {
    const [, key = '', ...values] = LINE.exec(line) ?? [];
    const value = values.find((each) => each !== undefined) ?? '';
    const ticket = tickets.at(-1);
    if (key === 'ticket') tickets.push({ key, value, options: [] });
    else if (isGlobal(key) || !ticket) global.push({ key, value });
    else ticket.options.push({ key, value });
  }
  return [...global, ...tickets];
}

export const writeBooth = (lines: readonly BoothLine[], indent = ''): string =>
  lines
    .map(({ key, value, options = [] }) => {
      const written = key === 'ticket' ? `"${value}"` : value;
      return `${indent}${key} = ${written}\n${writeBooth(options, `${indent}  `)}`;
    })
    .join('');

export const hasTicket = (lines: readonly BoothLine[], name: string): boolean =>
  lines.some(({ key, value }) => key === 'ticket' && value === name);

/** Sets a global option. An empty value removes it. */
export const withOption = (lines: readonly BoothLine[], key: string, value: string): BoothLine[] => [
  ...(value === '' ? [] : [{ key, value }]),
  ...lines.filter((line) => line.key !== key),
];
