/** Which local users may use which daemon. */
export const CREATE_USERS = 'useradd -M outsider; useradd -M -G haclient member; useradd -M -g haclient primary';

const COMMANDS = [
  'cibadmin -Q',
  'crm_attribute -n note -v $user',
  'attrd_updater -n note -U $user',
  'stonith_admin -L',
  'stonith_admin -H alpha',
  'crmadmin -D -t 20s',
  'crm_node -l',
];

export const ACCESS_SCRIPT = `for user in root hacluster member primary outsider; do
  as="setpriv --reuid $user --regid $(id -g $user) --init-groups"
  ${COMMANDS.map((command) => `if $as ${command} > /dev/null 2>&1; then echo "$user may: ${command}"; fi`).join('\n')}
done`;
