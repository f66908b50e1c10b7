/** The first label of a host name: `db1` for `db1.example.com`. */
export const withoutDomain = (name: string): string => name.replace(/\..*/s, '');
