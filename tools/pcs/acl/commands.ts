import { isTrue } from '../../../cib/options/boolean.js';
import { optionValue, sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type Noun, type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { deprecatedAlias } from '../cli/older.js';
import { indented } from '../output/text.js';
import { setProperties } from '../property/edit.js';
import { Acls, type Permission } from './edit.js';

/** Edits the ACLs, and commits them unless an error was reported. */
async function editAcls(context: PcsContext, edit: (acls: Acls) => void): Promise<void> {
  await context.edit((editor) => {
    edit(new Acls(editor, context.reports));
    context.reports.check('');
  });
}

/** `pcs acl enable` and `disable`. */
const enableCommand = (on: boolean): PcsCommand => ({
  help: on ? 'Enable ACL enforcement.' : 'Disable ACL enforcement.',
  options: ['f'],
  run: withoutArguments(async (context) => {
    await context.edit((editor) => setProperties(editor, [['enable-acl', String(on)]]));
  }),
});

const config: PcsCommand = {
  help: 'Show the ACLs and whether they are enabled.',
  options: ['f'],
  run: withoutArguments(async (context): Promise<PcsResult> => {
    const { cib } = await context.workspace();
    const isOn = isTrue(optionValue(cib, 'enable-acl', context.world.now().getTime()));
    const acls = sectionIn(cib, 'acls');
    const all = (name: string, linesOf: (element: Element) => string[]) => acls?.elements(name).flatMap(linesOf) ?? [];
    const lines = [
      ...all('acl_target', (user) => targetLines('User', user)),
      ...all('acl_group', (group) => targetLines('Group', group)),
      ...all('acl_role', roleLines),
    ];
    const state = isOn ? 'ACLs are enabled' : "ACLs are disabled, run 'pcs acl enable' to enable";
    return { text: () => [state, '', ...lines] };
  }),
};

const targetLines = (title: string, target: Element): string[] => [
  `${title}: ${target.id}`,
  `  ${['Roles:', ...target.elements('role').flatMap(({ id }) => id ?? [])].join(' ')}`,
];

function roleLines(role: Element): string[] {
  const description = role.get('description');
  const permissions = role.elements('acl_permission').map((permission) => {
    const xpath = permission.get('xpath');
    const reference = permission.get('reference');
    const scope = xpath !== undefined ? ['xpath', xpath] : reference !== undefined ? ['id', reference] : [];
    return ['Permission:', permission.get('kind'), ...scope, `(${permission.id})`].join(' ');
  });
  return [`Role: ${role.id}`, ...indented([...(description ? [`Description: ${description}`] : []), ...permissions])];
}

/** `read xpath /cib …`: three words for each permission. */
function parsePermissions(words: readonly string[]): Permission[] {
  if (words.length % 3 !== 0) throw new CommandLineError();
  return Array.from({ length: words.length / 3 }, (_, at) => {
    const [kind = '', scope = '', value = ''] = words.slice(3 * at, 3 * at + 3);
    return { kind: kind.toLowerCase(), scope: scope.toLowerCase(), value };
  });
}

const DESCRIPTION = 'description=';
const PERMISSION = '((read | write | deny) (xpath <query> | id <id>))';

const createRole: PcsCommand = {
  syntax: `<role id> [description=<text>] [${PERMISSION}...]`,
  help: 'Create a role: a set of permissions to assign to users and groups.',
  options: ['f'],
  async run(words, context) {
    const [id, ...rest] = words;
    if (id === undefined) throw new CommandLineError();
    const isDescribed = rest[0]?.startsWith(DESCRIPTION) === true && rest[0] !== DESCRIPTION;
    const description = isDescribed ? rest[0]?.slice(DESCRIPTION.length) : undefined;
    const permissions = parsePermissions(isDescribed ? rest.slice(1) : rest);
    await editAcls(context, (acls) => acls.createRole(id, permissions, description));
  },
};

/** A command that takes one name. */
const commandWithId = (syntax: string, help: string, edit: (acls: Acls, id: string) => void): PcsCommand => ({
  syntax,
  help,
  options: ['f'],
  async run(words, context) {
    const [id, ...more] = words;
    if (id === undefined || more.length > 0) throw new CommandLineError();
    await editAcls(context, (acls) => edit(acls, id));
  },
});

function warnOfAutodelete({ given, reports }: PcsContext): boolean {
  const isGiven = given.has('autodelete');
  if (isGiven) reports.deprecation("Flag '--autodelete' is deprecated and might be removed in a future release.");
  return isGiven;
}

const deleteRole: PcsCommand = {
  syntax: '<role id>',
  help: 'Remove a role and its assignments.',
  options: ['f', 'autodelete'],
  async run(words, context) {
    const [id, ...more] = words;
    if (id === undefined || more.length > 0) throw new CommandLineError();
    const autodelete = warnOfAutodelete(context);
    await editAcls(context, (acls) => acls.removeRole(id, autodelete));
  },
};

/** The element names for each keyword. */
const TARGET_ELEMENTS: Readonly<Record<string, readonly string[]>> = { user: ['acl_target'], group: ['acl_group'] };

/** `<role> [to] [user|group] <name>` */
function parseAssignment({ reports }: PcsContext, words: readonly string[], preposition: 'to' | 'from') {
  const [role = '', ...rest] = words;
  const named = rest.length > 1 && rest[0] === preposition ? rest.slice(1) : rest;
  const [kind, name] = named.length === 1 ? [undefined, named[0]] : named;
  const kinds =
    kind === undefined ? ['acl_target', 'acl_group'] : Object.hasOwn(TARGET_ELEMENTS, kind) && TARGET_ELEMENTS[kind];
  if (name === undefined || named.length > 2 || !kinds) throw new CommandLineError();
  if (kind === undefined) {
    reports.deprecation(
      "Assigning / unassigning a role to a user / group without specifying 'user' or 'group' keyword is deprecated and might be removed in a future release.",
    );
  }
  return { role, kinds, name };
}

const assign: PcsCommand = {
  syntax: '<role id> [to] [user|group] <username/group>',
  help: 'Assign an ACL role to the given user or group.',
  options: ['f'],
  async run(words, context) {
    const { role, kinds, name } = parseAssignment(context, words, 'to');
    await editAcls(context, (acls) => acls.assign(role, acls.find(name, kinds)));
  },
};

const unassign: PcsCommand = {
  syntax: '<role id> [from] [user|group] <username/group>',
  help: 'Unassign a role from a user or group.',
  options: ['f', 'autodelete'],
  async run(words, context) {
    const autodelete = warnOfAutodelete(context);
    const { role, kinds, name } = parseAssignment(context, words, 'from');
    await editAcls(context, (acls) => acls.unassign(role, acls.find(name, kinds), autodelete));
  },
};

/** The subcommands of `pcs acl user` or `pcs acl group`. */
function targetCommands(kind: string, placeholder: string, help: string): Noun {
  const remove = commandWithId(placeholder, `Remove an ACL ${kind}.`, (acls, id) =>
    acls.removeTarget(id, TARGET_ELEMENTS[kind] ?? []),
  );
  const create: PcsCommand = {
    syntax: `${placeholder} [<role id>]...`,
    help,
    options: ['f'],
    async run([id, ...roles], context) {
      if (id === undefined) throw new CommandLineError();
      await editAcls(context, (acls) => acls.createTarget(id, TARGET_ELEMENTS[kind]?.[0] ?? '', roles));
    },
  };
  return { commands: { create, delete: remove, remove } };
}

const removePermission = commandWithId(
  '<permission id>',
  "Remove a permission by its ID (see 'pcs acl config').",
  (acls, id) => acls.removePermission(id),
);

const addPermission: PcsCommand = {
  syntax: `<role id> ${PERMISSION}...`,
  help: 'Add permissions to a role, creating the role if needed.',
  options: ['f'],
  async run(words, context) {
    const [id = '', ...rest] = words;
    if (words.length < 4) throw new CommandLineError();
    const permissions = parsePermissions(rest);
    await editAcls(context, (acls) => acls.addPermissions(id, permissions));
  },
};

export const ACL: Noun = {
  otherwise: 'config',
  commands: {
    config,
    show: deprecatedAlias('acl config', config),
    enable: enableCommand(true),
    disable: enableCommand(false),
    role: { commands: { create: createRole, delete: deleteRole, remove: deleteRole, assign, unassign } },
    user: targetCommands('user', '<username>', 'Create an ACL user with the given roles.'),
    group: targetCommands('group', '<group>', 'Create an ACL group with the given roles.'),
    permission: { commands: { add: addPermission, delete: removePermission, remove: removePermission } },
  },
};
