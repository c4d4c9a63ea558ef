import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import ts from "typescript-eslint";

export default defineConfig(
  { files: ["**/*.js", "*.mjs"], extends: [js.configs.recommended, ts.configs.recommendedTypeChecked] },
  {
    languageOptions: { parserOptions: { projectService: true } },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: { "no-undef": "off" }, // tsc finds unknown names, and knows those of the browser.
  },
);
