//! The syntax tree of a formula, and its parser. A formula keeps its text, so that a name can be replaced in place.

use std::ops::Range;
use std::sync::Arc;

use crate::mistake::{Mistake, quoted};
use crate::quantity::{Dimension, Notation, Operator, Quantity};
use crate::tokens::{Kind, Token, is_of_name, tokens};
use crate::vocabulary;

pub const MOST_CHARACTERS: usize = 1000;

/// Brackets, signs and powers within each other.
const MOST_LEVELS: usize = 32;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Function {
    Min,
    Max,
    Ceil,
    Floor,
}

impl Function {
    fn named(word: &str) -> Option<Self> {
        [Self::Min, Self::Max, Self::Ceil, Self::Floor].into_iter().find(|own| word.eq_ignore_ascii_case(own.name()))
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Min => "min",
            Self::Max => "max",
            Self::Ceil => "ceil",
            Self::Floor => "floor",
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Node {
    Number(Quantity, Range<usize>),
    /// The position of a name in its formula.
    Name(usize),
    Negative(Box<Node>),
    Operation {
        operator: Operator,
        offset: usize,
        operands: Box<[Node; 2]>,
    },
    Call {
        function: Function,
        offset: usize,
        arguments: Vec<Node>,
    },
    /// The share of a limit that a need takes.
    Use(Box<[Node; 2]>),
}

impl Node {
    /// The same in a formula that has so many other names in front of its own.
    fn behind(self, names: usize) -> Self {
        let both = |nodes: Box<[Self; 2]>| Box::new(nodes.map(|node| node.behind(names)));
        match self {
            Self::Number(..) => self,
            Self::Name(place) => Self::Name(names + place),
            Self::Negative(operand) => Self::Negative(Box::new(operand.behind(names))),
            Self::Operation { operator, offset, operands } => {
                Self::Operation { operator, offset, operands: both(operands) }
            }
            Self::Call { function, offset, arguments } => Self::Call {
                function,
                offset,
                arguments: arguments.into_iter().map(|node| node.behind(names)).collect(),
            },
            Self::Use(sides) => Self::Use(both(sides)),
        }
    }
}

/// One use of a name.
#[derive(Debug, Clone, PartialEq)]
pub struct Name {
    /// In lower case, since names are compared without regard to case.
    pub key: Arc<str>,
    pub span: Range<usize>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Formula {
    text: Arc<str>,
    pub(crate) root: Node,
    names: Vec<Name>,
}

/// `NEED <= LIMIT`, or `LIMIT >= NEED`. Each part has the text of the whole test.
#[derive(Debug, Clone, PartialEq)]
pub struct Test {
    pub need: Formula,
    pub limit: Formula,
    /// The share of the limit that the need takes. It has the names of both sides.
    pub usage: Formula,
    /// The byte of the sign between them.
    pub offset: usize,
}

impl Formula {
    /// The text may begin with `=`.
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let mut parser = Parser::new(text)?;
        let formula = parser.formula()?;
        parser.end()?;
        Ok(formula)
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// In the order of the text.
    pub fn names(&self) -> &[Name] {
        &self.names
    }

    /// Its value, if it is a single number.
    pub fn as_number(&self) -> Option<&Quantity> {
        if let Node::Number(quantity, _) = &self.root { Some(quantity) } else { None }
    }

    /// Its name, if it is nothing else.
    pub fn as_name(&self) -> Option<&str> {
        if let Node::Name(place) = self.root { Some(&self.names[place].key) } else { None }
    }

    /// Its text with other names; `new` gets each name in lower case.
    pub fn renamed(&self, new: &dyn Fn(&str) -> Option<String>) -> String {
        let mut out = String::new();
        let mut copied = 0;
        for name in &self.names {
            if let Some(new) = new(&name.key) {
                out += &self.text[copied..name.span.start];
                out += &new;
                copied = name.span.end;
            }
        }
        out + &self.text[copied..]
    }
}

impl Test {
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let mut parser = Parser::new(text)?;
        let left = parser.formula()?;
        let sign = parser.next();
        if sign.kind == Kind::End {
            let mistake = Mistake::new(sign.span.start, "a formula without a limit", "a test: `NEED <= LIMIT`");
            return Err(mistake);
        }
        if !matches!(sign.kind, Kind::AtMost | Kind::AtLeast) {
            return Err(parser.not_an_operator(&sign));
        }
        let right = parser.formula()?;
        parser.end()?;
        let names = [left.names(), right.names()].concat();
        let mut sides = [left.root.clone(), right.root.clone().behind(left.names.len())];
        let (need, limit) = if sign.kind == Kind::AtMost {
            (left, right)
        } else {
            sides.reverse();
            (right, left)
        };
        let usage = Formula { text: parser.text, root: Node::Use(Box::new(sides)), names };
        Ok(Self { need, limit, usage, offset: sign.span.start })
    }

    /// Whether a text compares two sides.
    pub fn is_meant(text: &str) -> bool {
        text.contains(['<', '>', '≤', '⩽', '≦', '≥', '⩾', '≧'])
    }

    pub fn text(&self) -> &str {
        self.need.text()
    }
}

/// Fails unless a formula can use a text as the name of a value.
pub fn check_name(name: &str) -> Result<(), Mistake> {
    let is_legal = name.starts_with(char::is_alphabetic) && name.chars().all(|c| is_of_name(c) || c == '-');
    if !is_legal || name.ends_with('-') || name.len() > 64 {
        return Err(Mistake::new(
            0,
            quoted(name),
            "a name of at most 64 letters, digits, `_` and `-`, with a letter first",
        ));
    }
    let is_word = name.eq_ignore_ascii_case("x") || name.eq_ignore_ascii_case("as") || Function::named(name).is_some();
    // Behind a slash, `100/day` could not be told from a division by such a value.
    let is_unit = vocabulary::period(name).is_some()
        || name.len() > 1 && !name.ends_with('s') && vocabulary::data(name).is_some();
    if is_word || is_unit {
        return Err(Mistake::new(0, quoted(name), "a name that is no unit and no word of formulas"));
    }
    Ok(())
}

struct Parser {
    text: Arc<str>,
    /// The next one is last.
    tokens: Vec<Token>,
    names: Vec<Name>,
    level: usize,
}

impl Parser {
    fn new(text: &str) -> Result<Self, Mistake> {
        if text.chars().nth(MOST_CHARACTERS).is_some() {
            let found = format!("{} characters", text.chars().count());
            let mistake = Mistake::new(0, found, format!("at most {MOST_CHARACTERS}"));
            return Err(mistake.help("give a part of the formula a name in `[values]`"));
        }
        let body = text.trim_start().strip_prefix('=').unwrap_or(text);
        let mut tokens = tokens(text, text.len() - body.len())?;
        tokens.reverse();
        Ok(Self { text: text.into(), tokens, names: Vec::new(), level: 0 })
    }

    fn peek(&self) -> &Kind {
        self.tokens.last().map_or(&Kind::End, |token| &token.kind)
    }

    fn next(&mut self) -> Token {
        self.tokens.pop().unwrap_or(Token { kind: Kind::End, span: self.text.len()..self.text.len() })
    }

    fn found(&self, token: &Token) -> String {
        if token.kind == Kind::End { "the end".to_owned() } else { quoted(&self.text[token.span.clone()]) }
    }

    fn not_an_operator(&self, token: &Token) -> Mistake {
        let mistake = Mistake::new(token.span.start, self.found(token), "an operator");
        match token.kind {
            Kind::Word => mistake.help("write `x` to multiply; a number takes one unit or one noun"),
            Kind::Number(_) | Kind::Open => mistake.help("write `x` to multiply, or `+` to add"),
            Kind::Close => mistake.help("no bracket is open"),
            Kind::AtMost | Kind::AtLeast => mistake.help("only the test of a check compares, and only once"),
            _ => mistake,
        }
    }

    fn end(&mut self) -> Result<(), Mistake> {
        let token = self.next();
        if token.kind == Kind::End { Ok(()) } else { Err(self.not_an_operator(&token)) }
    }

    fn formula(&mut self) -> Result<Formula, Mistake> {
        let root = self.sum()?;
        Ok(Formula { text: Arc::clone(&self.text), root, names: std::mem::take(&mut self.names) })
    }

    fn sum(&mut self) -> Result<Node, Mistake> {
        let mut left = self.product()?;
        while let Kind::Operator(operator @ (Operator::Add | Operator::Subtract)) = *self.peek() {
            let offset = self.next().span.start;
            left = Node::Operation { operator, offset, operands: Box::new([left, self.product()?]) };
        }
        Ok(left)
    }

    fn product(&mut self) -> Result<Node, Mistake> {
        let mut left = self.signed()?;
        while let Kind::Operator(operator @ (Operator::Multiply | Operator::Divide)) = *self.peek() {
            let offset = self.next().span.start;
            left = Node::Operation { operator, offset, operands: Box::new([left, self.signed()?]) };
        }
        Ok(left)
    }

    /// A power binds more tightly than a minus in front of it, and groups from the right.
    fn signed(&mut self) -> Result<Node, Mistake> {
        if *self.peek() == Kind::Operator(Operator::Subtract) {
            let offset = self.next().span.start;
            return Ok(Node::Negative(Box::new(self.nested(offset, Self::signed)?)));
        }
        let base = self.operand()?;
        if *self.peek() != Kind::Operator(Operator::Power) {
            return Ok(base);
        }
        let offset = self.next().span.start;
        let exponent = self.nested(offset, Self::signed)?;
        Ok(Node::Operation { operator: Operator::Power, offset, operands: Box::new([base, exponent]) })
    }

    fn nested(&mut self, offset: usize, parse: fn(&mut Self) -> Result<Node, Mistake>) -> Result<Node, Mistake> {
        if self.level == MOST_LEVELS {
            let mistake = Mistake::new(offset, format!("more than {MOST_LEVELS} levels"), "a flatter formula");
            return Err(mistake.help("give a part of it a name in `[values]`"));
        }
        self.level += 1;
        let node = parse(self)?;
        self.level -= 1;
        Ok(node)
    }

    fn operand(&mut self) -> Result<Node, Mistake> {
        let token = self.next();
        match token.kind {
            Kind::Number(quantity) => Ok(Node::Number(quantity, token.span)),
            Kind::Open => {
                let inner = self.nested(token.span.start, Self::sum)?;
                self.close(token.span.start)?;
                Ok(inner)
            }
            Kind::Word if *self.peek() == Kind::Open => self.call(&token),
            Kind::Word => Ok(self.word(token.span)),
            _ => Err(Mistake::new(token.span.start, self.found(&token), "a number, a name or `(`")),
        }
    }

    fn word(&mut self, span: Range<usize>) -> Node {
        let word = &self.text[span.clone()];
        // As in `orders / day`.
        if let Some(period) = vocabulary::period(word) {
            let notation = Notation { time: Some(period), is_stated: true, ..Notation::default() };
            return Node::Number(Quantity { size: period.size, dimension: Some(Dimension::TIME), notation }, 0..0);
        }
        self.names.push(Name { key: word.to_lowercase().into(), span });
        Node::Name(self.names.len() - 1)
    }

    fn close(&mut self, opened_at: usize) -> Result<(), Mistake> {
        let token = self.next();
        match token.kind {
            Kind::Close => Ok(()),
            Kind::End | Kind::AtMost | Kind::AtLeast => Err(Mistake::new(opened_at, "a `(` that is not closed", "`)`")),
            _ => Err(self.not_an_operator(&token)),
        }
    }

    fn call(&mut self, name: &Token) -> Result<Node, Mistake> {
        let offset = name.span.start;
        let Some(function) = Function::named(&self.text[name.span.clone()]) else {
            let mistake = Mistake::new(offset, self.found(name), "`min`, `max`, `ceil` or `floor` before a bracket");
            return Err(mistake.help("write `x` to multiply"));
        };
        let opened_at = self.next().span.start;
        let mut arguments = vec![self.nested(opened_at, Self::sum)?];
        while *self.peek() == Kind::Comma {
            self.next();
            arguments.push(self.nested(opened_at, Self::sum)?);
        }
        self.close(opened_at)?;
        match function {
            Function::Min | Function::Max if arguments.len() == 1 => {
                let mistake = Mistake::new(offset, format!("{} of one value", function.name()), "at least two");
                Err(mistake.help("write a space behind each comma"))
            }
            Function::Ceil | Function::Floor if arguments.len() > 1 => {
                Err(Mistake::new(offset, format!("{} of several values", function.name()), "one"))
            }
            _ => Ok(Node::Call { function, offset, arguments }),
        }
    }
}
