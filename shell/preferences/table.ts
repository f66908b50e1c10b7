import { type NodeDirectories, nodeDirectories } from '../../lib/os/fs/directories.js';
import { EDITOR_VARIABLES } from '../../lib/os/processes/user-command.js';
import type { Preference } from './preference.js';

/** Every option a user can set, with crmsh's names and defaults where it has the option. */

const string = (name: string, value: string, summary: string): Preference => ({ name, kind: 'string', value, summary });
const flag = (name: string, value: 'yes' | 'no', summary: string): Preference => ({
  name,
  kind: 'boolean',
  value,
  summary,
});
const choice = (name: string, value: string, values: readonly string[], summary: string): Preference => ({
  name,
  kind: 'choice',
  value,
  values,
  summary,
});
const program = (
  name: string,
  programs: readonly string[],
  summary: string,
  variables: readonly string[] = [],
): Preference => ({
  name,
  kind: 'program',
  value: '',
  values: programs,
  summary,
  variables,
});
const directory = (name: string, value: string, summary: string): Preference => ({
  name,
  kind: 'directory',
  value,
  summary,
});
const nodeDirectory = (name: string, part: keyof NodeDirectories, summary: string): Preference => ({
  ...directory(name, nodeDirectories({})[part], summary),
  part,
});
const color = (name: string, value: string, what: string): Preference => ({
  name: `color.${name}`,
  kind: 'color',
  value,
  values: COLORS,
  summary: `style of ${what}`,
});

const COLORS = [
  'black',
  'blue',
  'green',
  'cyan',
  'red',
  'magenta',
  'yellow',
  'white',
  'bold',
  'blink',
  'dim',
  'reverse',
  'underline',
  'normal',
];

const CORE: readonly Preference[] = [
  program('core.editor', ['vim', 'vi', 'emacs', 'nano'], 'editor, as a shell command', EDITOR_VARIABLES),
  program('core.pager', ['less', 'more', 'pg'], 'pager of the interactive shell, as a shell command', ['PAGER']),
  string('core.user', '', 'user that runs local host commands, through sudo'),
  string('core.hosts', '', 'user@host entries for SSH to other nodes'),
  flag('core.no_generating_ssh_key', 'no', 'do not generate SSH keys'),
  choice(
    'core.skill_level',
    'expert',
    ['operator', 'administrator', 'expert'],
    'skill level, which limits the available commands',
  ),
  flag('core.sort_elements', 'yes', 'show the configuration sorted by type and id'),
  choice('core.check_frequency', 'always', ['always', 'on-verify', 'never'], 'when semantic checks run'),
  choice('core.check_mode', 'strict', ['strict', 'relaxed'], 'whether a failed semantic check is an error'),
  flag('core.wait', 'no', 'wait for the transition to complete after a change'),
  flag('core.keep_going', 'no', 'always behave as with --keep-going'),
  { name: 'core.idle_timeout', kind: 'seconds', value: '3600', summary: 'seconds to wait for the cluster at most' },
  choice('core.delete_running', 'stop', ['stop', 'refuse'], 'how a commit deletes or renames a running resource'),
  flag('core.add_quotes', 'yes', 'quote command-line arguments that contain spaces'),
  choice('core.manage_children', 'ask', ['ask', 'never', 'always'], 'clear an attribute in the members of a group'),
  flag('core.force', 'no', 'always behave as with --force; a saved value causes a warning'),
  flag('core.debug', 'no', 'print debug messages'),
  program('core.ptest', ['crm_simulate'], 'external simulator; the built-in one runs unless this is set'),
  program('core.dotty', ['dotty'], 'program that shows graphs'),
  program('core.dot', ['dot'], 'program that draws graphs'),
  flag('core.ignore_missing_metadata', 'no', 'ignore missing agent metadata'),
  string('core.report_tool_options', '', 'options given to report by history'),
  string('core.lock_timeout', '120', 'seconds that cluster join waits for the cluster lock'),
  flag('core.no_ssh', 'no', 'never connect to other nodes'),
  flag('core.safe_operations', 'yes', 'give a typed primitive the advised monitor, if it has none'),
  flag('core.has_ra_advised_op', 'no', 'add all advised operations to new resources, instead of safe_operations'),
  flag('core.has_fa_advised_op', 'no', 'add advised operations to new fence devices, with has_ra_advised_op'),
  flag('core.OCF_1_1_SUPPORT', 'no', 'write roles as Promoted and Unpromoted'),
  string('core.ignore_advice', '', 'advice that verify and health leave out, as CODE or CODE:RESOURCE'),
  string('core.obscure_pattern', 'passw*', 'attributes whose values are not shown'),
];

const PATHS: readonly Preference[] = [
  directory('path.sharedir', '/usr/share/crmsh', 'templates and cluster scripts'),
  nodeDirectory('path.cache', 'cache', 'cache of history'),
  nodeDirectory('path.crm_config', 'cib', 'where history and report find the CIB'),
  directory('path.crm_daemon_dir', '/usr/lib/pacemaker', 'has no effect: daemon metadata is built in'),
  string('path.crm_daemon_user', 'hacluster', 'user whose file ownership a report checks'),
  directory('path.ocf_root', '/usr/lib/ocf', 'resource agents, unless OCF_ROOT is set'),
  directory('path.crm_dtd_dir', '/usr/share/pacemaker', 'has no effect: schemas are built in'),
  nodeDirectory('path.pe_state_dir', 'inputs', 'where history and report find scheduler inputs'),
  directory('path.heartbeat_dir', '/var/lib/heartbeat', 'traces of resource agents'),
  directory('path.hb_delnode', '/usr/share/heartbeat/hb_delnode', 'has no effect'),
  directory('path.nagios_plugins', '/usr/lib/nagios/plugins', 'has no effect: Nagios agents are not supported'),
  directory('path.hawk_wizards', '/srv/www/hawk/config/wizard', 'Hawk wizards'),
];

const STYLES: readonly Preference[] = [
  {
    name: 'color.style',
    kind: 'choices',
    value: 'color',
    values: ['plain', 'color-always', 'color', 'uppercase'],
    summary: 'output style',
  },
  color('error', 'red bold', 'an error'),
  color('ok', 'green bold', 'a success message'),
  color('warn', 'yellow bold', 'a warning'),
  color('info', 'cyan', 'a remark'),
  color('help_keyword', 'blue bold underline', 'a keyword in help'),
  color('help_header', 'normal bold', 'a heading in help'),
  color('help_topic', 'yellow bold', 'a topic in help'),
  color('help_block', 'cyan', 'an example in help'),
  color('keyword', 'yellow', 'a keyword'),
  color('identifier', 'normal', 'an id'),
  color('attr_name', 'cyan', 'the name of an attribute'),
  color('attr_value', 'red', 'the value of an attribute'),
  color('resource_reference', 'green', 'a resource reference'),
  color('id_reference', 'green', 'an id reference'),
  color('score', 'magenta', 'a score'),
  color('ticket', 'magenta', 'a ticket'),
];

const LOGS = [
  '/var/log/messages',
  '/var/log/crmsh/crmsh.log',
  '/etc/crm/profiles.yml',
  '/etc/crm/crm.conf',
  '~/.config/crm/crm.conf',
];

const REPORT: readonly Preference[] = [
  string('report.from_time', '-12H', 'default start time of a report'),
  flag('report.compress', 'yes', 'create an archive'),
  string('report.compress_prog', 'gzip', 'program that compresses the archive'),
  flag('report.speed_up', 'no', 'skip the slow steps'),
  string('report.collect_extra_logs', LOGS.join(' '), 'extra files to collect'),
  flag('report.remove_exist_dest', 'no', 'overwrite an existing report'),
  flag('report.single_node', 'no', 'this node only'),
  string('report.sanitize_rule', 'passw.*', 'parameter names whose values are hidden'),
  string('report.verbosity', '0', 'any value but 0 makes a report verbose'),
];

/** The default style of `keyword`, `score` and so on. */
export const standardColor = (what: string): string => STYLES.find(({ name }) => name === `color.${what}`)?.value ?? '';

export const PREFERENCES: readonly Preference[] = [...CORE, ...PATHS, ...STYLES, ...REPORT];

/** If an invalid value of one of these were ignored, a laxer one could apply. */
export const SAFETY_OPTIONS: readonly string[] = [
  'core.check_frequency',
  'core.check_mode',
  'core.delete_running',
  'core.force',
  'core.keep_going',
  'core.manage_children',
  'core.no_generating_ssh_key',
  'core.no_ssh',
  'core.safe_operations',
  'core.skill_level',
  'core.wait',
];
