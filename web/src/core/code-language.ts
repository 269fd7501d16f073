// The programming languages in which a task can be solved.

export const codeLanguages = {
  javascript: { name: 'JavaScript', extension: 'js', comment: '//' },
  python: { name: 'Python', extension: 'py', comment: '#' },
};

export type CodeLanguage = keyof typeof codeLanguages;

export const codeLanguageIds = Object.keys(codeLanguages) as CodeLanguage[];
