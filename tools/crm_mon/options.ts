import { flag, optional, value } from '../../lib/os/arguments/option.js';

const display = { group: 'display' };
const additional = { group: 'additional' };

export const OPTIONS = {
  quiet: flag('Omit the "Last updated" time', { short: 'Q' }),
  include: value('SECTION(s)', 'Include these sections (comma-separated)', { short: 'I', ...display }),
  exclude: value('SECTION(s)', 'Exclude these sections (comma-separated)', { short: 'U', ...display }),
  node: value('NODE', 'Show only this node, or nodes with this tag', { complete: 'node', ...display }),
  resource: value('RSC', 'Show only this resource, or resources with this tag', {
    complete: 'resource',
    ...display,
  }),
  'group-by-node': flag('List resources under their nodes', { short: 'n', ...display }),
  inactive: flag('Show inactive resources too', { short: 'r', ...display }),
  failcounts: flag('Show fail counts of resources', { short: 'f', ...display }),
  operations: flag('Show the operation history of resources', { short: 'o', ...display }),
  'timing-details': flag('Show the operation history with times', { short: 't', ...display }),
  tickets: flag('Show tickets', { short: 'c', ...display }),
  'fence-history': optional(
    'LEVEL',
    'Show the fencing history: 0 none, 1 failed and pending (the default), 2 succeeded too, 3 all of it',
    { short: 'm', ...display },
  ),
  'neg-locations': optional('PREFIX', 'Show bans, optionally filtered by ID prefix', { short: 'L', ...display }),
  'show-node-attributes': flag('Show node attributes', { short: 'A', ...display }),
  'hide-headers': flag('Omit the summary', { short: 'D', ...display }),
  'show-detail': flag('Show details such as node IDs and each clone instance', { short: 'R', ...display }),
  'show-description': flag('Show descriptions of resources', display),
  brief: flag('Count resources by agent instead of listing them', { short: 'b', ...display }),
  pending: flag('Show pending operations (always on)', { short: 'j', hidden: true }),
  'as-xml': flag('Same as --output-as=xml', { short: 'X', hidden: true, deprecated: true }),
  'simple-status': flag('Show the state of the nodes in one line, for monitoring', {
    short: 's',
    hidden: true,
    deprecated: true,
  }),
  // ocf:heartbeat:ClusterMon passes `-h FILE`; without a file, -h prints the help.
  'as-html': optional('FILE', 'Same as --output-as=html --output-to=FILE', {
    short: 'h',
    hidden: true,
    deprecated: true,
  }),
  'disable-ncurses': flag('Same as --output-as=text', { short: 'N', hidden: true, deprecated: true }),
  'web-cgi': flag('Same as --output-as=html --html-cgi', { short: 'w', hidden: true, deprecated: true }),
  'html-cgi': flag('Begin HTML output with the header that CGI needs', { group: 'output' }),
  'html-stylesheet': value('URI', 'Link HTML output to this style sheet', { group: 'output' }),
  'html-title': value('TITLE', 'Title of HTML output', { group: 'output' }),
  interval: value('TIMESPEC', 'Refresh interval (default: 5 seconds)', { short: 'i', ...additional }),
  'one-shot': flag('Show the status once, then exit', { short: '1', ...additional }),
  daemonize: flag('Run in the background, with --output-to or --external-agent', { short: 'd', ...additional }),
  'external-agent': value('FILE', 'Program to run when resource operations take place', {
    short: 'E',
    complete: 'file',
    ...additional,
  }),
  'external-recipient': value('RCPT', 'Recipient passed to --external-agent', { short: 'e', ...additional }),
  'watch-fencing': flag('Also notify --external-agent of fencing', {
    short: 'W',
    ...additional,
  }),
  'xml-file': value('FILE', 'Read the CIB from this file', { short: 'x', hidden: true, complete: 'file' }),
  'pid-file': value('FILE', 'PID file for --daemonize', {
    short: 'p',
    hidden: true,
    deprecated: true,
  }),
} as const;

export type Name = keyof typeof OPTIONS;
