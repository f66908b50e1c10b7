export const VAR_OPTION = {
  flags: ['--var'],
  value: 'NAME=VALUE',
  many: true,
  nonEmpty: true,
  summary: 'Set one variable; repeatable, and wins over --vars',
} as const;
