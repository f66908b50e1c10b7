import { OPTIONS } from '../lib/os/settings.js';
import { PATHS, PORT } from '../lib/pcsd/host.js';
import { commandsOf, GLOBAL_OPTIONS } from '../tools/pcs/cli/usage.js';
import { NOUNS } from '../tools/pcs/nouns.js';
import { definition, definitions, header, option, prose, seeAlso, troff } from './troff.js';

/** pcs(8), from the same tables as `pcs --help`. */
export async function pcsManPage(): Promise<string> {
  const lines = [
    ...header('pcs', 'configure and manage a cluster'),
    '.SH SYNOPSIS',
    '\\fBpcs\\fR [\\fB\\-f\\fR \\fIFILE\\fR] [\\fIOPTION\\fR]... \\fINOUN\\fR [\\fICOMMAND\\fR]...',
    '.SH DESCRIPTION',
    'pcs sets up a cluster and manages its nodes, resources, constraints, fencing and quorum.',
    'It reaches other hosts through \\fBpcsd\\fR(8).',
    '.SH OPTIONS',
    ...definitions(GLOBAL_OPTIONS),
    '.SH COMMANDS',
  ];
  for (const [word, noun] of Object.entries(NOUNS)) {
    lines.push(`.SS pcs ${troff(word)}`, ...prose(noun.summary));
    for (const { name, command } of commandsOf(await noun.load(), ['pcs', word]))
      lines.push(...definition([...name, command.syntax].join(' ').trim(), command.help));
  }
  lines.push(...seeAlso('pcsd', 'crm', 'crm_mon'));
  return `${lines.join('\n')}\n`;
}

/** pcsd(8). */
export function pcsdManPage(): string {
  const lines = [
    ...header('pcsd', 'cluster configuration daemon and web UI'),
    '.SH SYNOPSIS',
    '\\fBpcsd\\fR [\\fIOPTION\\fR]...',
    '.SH DESCRIPTION',
    'pcsd serves the requests of \\fBpcs\\fR(8) and the web UI over HTTPS. It normally runs as pcsd.service on every node.',
    'Log in with a local account in the haclient group, such as hacluster: in a browser, or with \\fBpcs host auth\\fR.',
    '.SH OPTIONS',
    ...(['port', 'logfile', 'verbose'] as const).flatMap((name) => option([name, OPTIONS[name]])),
    '.SH ENVIRONMENT',
    ...definitions({
      PCSD_PORT: `TCP port to listen on, unless --port is given. The default is ${PORT}.`,
      PCSD_BIND_ADDR: 'Addresses to listen on, separated by commas. The default is all addresses.',
      PCSD_PUBLIC_DIR: 'Directory from which to serve pcs-web-ui.',
      PCSD_VERSION: 'Version to report to pcs, for clusters in which other nodes run an older pcsd.',
    }),
    '.SH FILES',
    ...definitions({
      '/etc/default/pcsd, /etc/sysconfig/pcsd': 'Environment of pcsd.service.',
      '/etc/pam.d/pcsd': 'PAM configuration for logins.',
      [`${PATHS.certificate}, ${PATHS.key}`]:
        'TLS certificate and key. If either is missing, pcsd creates a self-signed pair.',
      [PATHS.knownHosts]: 'Addresses and tokens of the hosts to which this host has authenticated.',
      [PATHS.tokens]: 'Tokens that this host has issued.',
      [PATHS.settings]: 'Permissions of users and groups.',
    }),
    ...seeAlso('pcs', 'crm'),
  ];
  return `${lines.join('\n')}\n`;
}
