package rules

import (
	"slices"
	"strings"

	"zlog/internal/base/textutil"
	"zlog/internal/data/diagnosis"
	"zlog/rules/fill"
)

// A step whose command only prints a recipe refers to it. The planner decides about that one step, and only then puts
// the recipe's steps below it.

// referenceIn returns the ID of the rule or recipe that a script only prints, or "".
func referenceIn(script string) string {
	arguments, isReference := strings.CutPrefix(strings.TrimSpace(script), diagnosis.ShowCommand)
	if !isReference || strings.ContainsAny(fill.WithoutPlaceholders(arguments), "\n;|&") {
		return ""
	}

	id, _, _ := strings.Cut(arguments, " ")
	return id
}

// referenceFlag matches a flag of diagnosis.ShowCommand, and its value: --node {node|the affected host}
var referenceFlag = textutil.LazyRegexp(` --([\w-]+)[ =](\{[^}]*\}|\S+)`)

// referenceArguments returns what a reference passes to its recipe, in `with` or as flags.
func (s *RemediationStep) referenceArguments() []diagnosis.RecipeArgument {
	if referenceIn(s.Command) == "" {
		return nil
	}

	return append(s.With.arguments(), flagsIn(s.Command)...)
}

// flagsIn returns the flags in the command of a reference.
func flagsIn(command string) (arguments []diagnosis.RecipeArgument) {
	for _, m := range referenceFlag().FindAllStringSubmatch(command, -1) {
		arguments = append(arguments, diagnosis.RecipeArgument{Name: m[1], Value: m[2]})
	}
	return arguments
}

func (ts Terms) arguments() (arguments []diagnosis.RecipeArgument) {
	for _, t := range ts {
		arguments = append(arguments, diagnosis.RecipeArgument{Name: t.Name, Value: t.Value})
	}
	return arguments
}

// mapArguments returns a copy of arguments with other values.
func mapArguments(arguments []diagnosis.RecipeArgument, replace func(string) string) []diagnosis.RecipeArgument {
	arguments = slices.Clone(arguments)
	for i := range arguments {
		arguments[i].Value = replace(arguments[i].Value)
	}
	return arguments
}

// fillArguments returns arguments with their placeholders filled in. The value of an unknown one is "".
func fillArguments(arguments []diagnosis.RecipeArgument, value fill.ValueFunc) []diagnosis.RecipeArgument {
	return mapArguments(arguments, func(text string) string {
		if whole := fill.WholePlaceholder(text); whole != nil {
			return value.First(whole.Names)
		}
		return fill.Prose(text, value)
	})
}

// ReferredSteps returns the steps of a recipe, after those that prepare for it. value supplies the recipe's
// placeholders with the given names, and their properties.
func (s *Set) ReferredSteps(r *Recipe, names []string, value fill.ValueFunc, at LineContext) []diagnosis.Step {
	include := RemediationStep{Recipe: r.ID}
	for _, name := range names {
		include.With = append(include.With, Term{Name: name, Value: "{" + name + "}"})
	}

	value = s.withFileValues(value, at.Text)
	at.set = s
	at.value = value
	at.prepares = r
	return at.fillSteps(at.expand([]RemediationStep{include}, map[string]bool{}), value)
}

// stepsOf returns the steps of a recipe as they are written. The recipe that ReferredSteps was asked for begins with
// its requirements.
func (l *LineContext) stepsOf(r *Recipe) []RemediationStep {
	if r != l.prepares {
		return r.Steps.Get()
	}

	var requirements []RemediationStep
	for _, text := range r.Requires {
		requirements = append(requirements, RemediationStep{Do: text})
	}
	return slices.Concat(requirements, r.Prepare, r.Steps.Get())
}
