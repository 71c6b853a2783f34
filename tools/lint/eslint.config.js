// The rules of ESLint for the web page. tools/lint/eslint.sh applies them.
import js from '@eslint/js';
import stylistic from '@stylistic/eslint-plugin';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    languageOptions: {globals: globals.browser},
    plugins: {'@stylistic': stylistic},
    rules: {
      '@stylistic/max-len': ['error', 140],
      '@stylistic/quotes': ['error', 'single', {avoidEscape: true}],
      '@stylistic/semi': 'error',
      'eqeqeq': 'error',
      'max-lines': ['error', 200],
      'no-eval': 'error',
      'no-restricted-properties': ['error', {property: 'innerHTML'}, {property: 'outerHTML'}, {property: 'insertAdjacentHTML'}],
      'prefer-const': 'error',
    },
  },
];
