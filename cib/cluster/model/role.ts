/** Roles in ascending order, so that they can be compared numerically. */
export const Role = { unknown: 0, stopped: 1, started: 2, unpromoted: 3, promoted: 4 } as const;
export type Role = (typeof Role)[keyof typeof Role];

const NAMES = ['Unknown', 'Stopped', 'Started', 'Unpromoted', 'Promoted'] as const;

export const roleName = (role: Role): (typeof NAMES)[number] => NAMES[role];

/** Parses a role, including the legacy names. An invalid one gives `Role.unknown`. */
export function parseRole(text: string | undefined): Role {
  switch (text?.toLowerCase()) {
    case 'stopped':
      return Role.stopped;
    case 'started':
      return Role.started;
    case 'unpromoted':
    case 'slave':
      return Role.unpromoted;
    case 'promoted':
    case 'master':
      return Role.promoted;
    default:
      return Role.unknown;
  }
}
